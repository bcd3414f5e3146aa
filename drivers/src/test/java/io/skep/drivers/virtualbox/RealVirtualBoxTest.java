package io.skep.drivers.virtualbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.drivers.Driver;
import io.skep.drivers.HostTag;
import io.skep.drivers.contract.PoweredContract;
import io.skep.drivers.support.HostLabels;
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

/**
 * Runs the driver contract against the real VBoxManage. Only the machines' power state is emulated, by {@code
 * bin/virtualbox-powered.sh}.
 */
@Tag("slow")
@Tag("vms")
class RealVirtualBoxTest extends PoweredContract {
    private static final String FOREIGN = "11111111-2222-3333-4444-555555555555";

    @BeforeEach
    void create_an_image_and_start_virtualbox() throws Exception {
        Files.write(folder.resolve("empty.img"), new byte[1 << 20]);
        Files.createDirectory(machines());
        runScript("start");
    }

    @AfterEach
    void stop_virtualbox() throws Exception {
        runScript("stop");
    }

    private void runScript(String verb) throws Exception {
        String script = System.getProperty("skep.home") + "/bin/virtualbox.sh";
        CommandResult result = LocalProcess.quiet(List.of(script, verb, folder.toString()), Duration.ofMinutes(20))
                .run();
        assertThat(result.exitCode()).as(result.stderr()).isZero();
    }

    private Path machines() {
        return folder.resolve("VirtualBox VMs");
    }

    private VBoxManage vboxManage() {
        return new VBoxProcess(folder.resolve("powered/VBoxManage").toString());
    }

    private Driver driver(VBoxManage vboxManage) {
        return new VirtualBoxDriver(vboxManage, (_, _) -> {}, folder.resolve("cache"));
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
        return driver(vboxManage());
    }

    @Override
    protected Driver dyingAfter(int mutations) {
        return driver(new CrashingVirtualBox(vboxManage(), new AtomicInteger(mutations)));
    }

    @Override
    protected int objects() throws Exception {
        int registered = 0;
        for (String kind : List.of("vms", "hdds", "dvds")) {
            registered += (int) vboxManage()
                    .runChecked(VBoxCommands.vbox("list", kind))
                    .lines()
                    .filter(line -> line.contains(topology))
                    .count();
        }
        try (Stream<Path> directories = Files.list(machines())) {
            return registered + (int) directories.count();
        }
    }

    @Override
    protected Object foreign(HostTag tag) throws Exception {
        vboxManage().runChecked(VBoxCommands.create(HostLabels.localName(tag), FOREIGN));
        return foreignNow(tag);
    }

    @Override
    protected Object foreignNow(HostTag tag) throws Exception {
        String name = HostLabels.localName(tag);
        return Files.readString(machines().resolve(name).resolve(name + ".vbox"));
    }

    @Test
    void a_missing_kernel_driver_is_reported_before_anything_is_created() throws Exception {
        Driver bare = driver(new VBoxProcess(folder.resolve("real/VBoxManage").toString()));

        assertThatThrownBy(() -> bare.create(sites().site(settings()), sites().tag("alpha")))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("modprobe vboxdrv");
        assertThat(objects()).isZero();
    }
}
