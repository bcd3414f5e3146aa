package io.skep.drivers.virtualbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.drivers.Driver;
import io.skep.drivers.HostTag;
import io.skep.drivers.contract.PoweredContract;
import io.skep.plans.failure.UserError;
import io.skep.plans.local.LocalProcess;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The driver keeps the contract on the real VBoxManage; only whether a machine runs is imitated, by {@code bin/virtualbox-powered.sh}. */
@Tag("slow")
@Tag("vms")
class RealVirtualBoxTest extends PoweredContract {
    private static final String FOREIGN = "11111111-2222-3333-4444-555555555555";

    @BeforeEach
    void an_image_and_a_virtual_box() throws Exception {
        Files.write(folder.resolve("empty.img"), new byte[1 << 20]);
        Files.createDirectory(machines());
        script("start");
    }

    @AfterEach
    void the_virtual_box_goes() throws Exception {
        script("stop");
    }

    private void script(String verb) throws Exception {
        String script = System.getProperty("skep.home") + "/bin/virtualbox.sh";
        CommandResult said = LocalProcess.quiet(List.of(script, verb, folder.toString()), Duration.ofMinutes(20))
                .run();
        assertThat(said.exit()).as(said.err()).isZero();
    }

    private Path machines() {
        return folder.resolve("VirtualBox VMs");
    }

    private VBoxManage box() {
        return new VBoxProcess(folder.resolve("powered/VBoxManage").toString());
    }

    private Driver driver(VBoxManage box) {
        return new VirtualBoxDriver(box, (_, _) -> {}, folder.resolve("cache"));
    }

    @Override
    protected Map<String, Value> settings() {
        return Map.of(
                "image",
                Values.text(folder.resolve("empty.img").toString()),
                "publish_ports",
                Values.texts(List.of("8080:80", "5353:53/udp")),
                "folders",
                Values.textEntries(Map.of("/src", folder.toString())));
    }

    @Override
    protected Driver driver() {
        return driver(box());
    }

    @Override
    protected Driver dyingAfter(int acts) {
        return driver(new DyingVirtualBox(box(), new AtomicInteger(acts)));
    }

    @Override
    protected int objects() throws Exception {
        int known = 0;
        for (String kind : List.of("vms", "hdds", "dvds")) {
            known += (int) box().need(VBoxCommand.of("list", kind))
                    .lines()
                    .filter(line -> line.contains(topology))
                    .count();
        }
        try (Stream<Path> folders = Files.list(machines())) {
            return known + (int) folders.count();
        }
    }

    @Override
    protected Object foreign(HostTag tag) throws Exception {
        box().need(VBoxCommands.create(VirtualMachines.nameFor(tag), FOREIGN));
        return foreignNow(tag);
    }

    @Override
    protected Object foreignNow(HostTag tag) throws Exception {
        String name = VirtualMachines.nameFor(tag);
        return Files.readString(machines().resolve(name).resolve(name + ".vbox"));
    }

    @Test
    void without_the_kernel_driver_it_is_told_what_to_install_and_nothing_is_made() throws Exception {
        Driver bare = driver(new VBoxProcess(folder.resolve("real/VBoxManage").toString()));

        assertThatThrownBy(() -> bare.create(sites().site(settings()), sites().tag("alpha")))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("modprobe vboxdrv");
        assertThat(objects()).isZero();
    }
}
