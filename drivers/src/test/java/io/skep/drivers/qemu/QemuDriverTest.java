package io.skep.drivers.qemu;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.drivers.contract.PoweredContract;
import io.skep.plans.schema.Attribute;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The driver keeps the contract, and more, on a QEMU in memory with real folders. */
class QemuDriverTest extends PoweredContract {

    private final FakeQemu qemu = new FakeQemu();

    @BeforeEach
    void an_image() throws IOException {
        Files.write(folder.resolve("small.img"), new byte[4096]);
        Files.createDirectory(folder.resolve("machines"));
    }

    @Override
    protected Map<String, Value> settings() {
        return Map.of("image", Values.text(folder.resolve("small.img").toString()));
    }

    @Override
    protected Driver driver() {
        qemu.dyingAfter(Integer.MAX_VALUE);
        return new QemuDriver(qemu, (host, endpoint) -> {}, folder.resolve("cache"), folder.resolve("machines"));
    }

    @Override
    protected Driver dyingAfter(int acts) {
        Driver driver = driver();
        qemu.dyingAfter(acts);
        return driver;
    }

    @Override
    protected int objects() throws IOException {
        try (Stream<Path> folders = Files.list(folder.resolve("machines"))) {
            return (int) folders.count() + qemu.running.size();
        }
    }

    @Override
    protected Object foreign(HostTag tag) throws Exception {
        Path path = new QemuDirectories(folder.resolve("machines")).of(tag);
        Files.createDirectory(path);
        Files.writeString(path.resolve("disk.qcow2"), "mine");
        return foreignNow(tag);
    }

    @Override
    protected Object foreignNow(HostTag tag) throws Exception {
        return Files.readString(
                new QemuDirectories(folder.resolve("machines")).of(tag).resolve("disk.qcow2"));
    }

    private Found create(String name, Map<String, Value> more) throws Exception {
        Map<String, Value> all = new HashMap<>(settings());
        all.putAll(more);
        return driver().create(sites().site(all), sites().tag(name));
    }

    @Test
    void a_host_is_a_clone_of_the_image_that_is_started_with_two_interfaces() throws Exception {
        Found host = create("alpha", Map.of("publish_ports", Values.texts(List.of("8080:80", "53:53/udp"))));
        int port = host.endpoint().orElseThrow().port();
        String home = host.id();

        assertThat(qemu.lines.getFirst())
                .isEqualTo("qemu-img create -q -f qcow2 -F raw -b " + folder.resolve("small.img") + " " + home
                        + "/disk.qcow2 20480M");
        assertThat(qemu.lines.get(1))
                .startsWith(
                        "qemu-system-x86_64 -name " + topology + "-alpha -machine q35 -accel kvm -accel tcg -cpu max"
                                + " -smp 1 -m 1024 -display none -daemonize -pidfile " + home + "/pid -qmp unix:" + home
                                + "/qmp,server=on,wait=off -serial file:" + home + "/console.log"
                                + " -drive file=" + home + "/disk.qcow2,if=virtio,format=qcow2"
                                + " -drive file=" + home + "/seed.iso,if=virtio,format=raw,readonly=on"
                                + " -netdev user,id=outside,hostfwd=tcp:127.0.0.1:" + port + "-:22"
                                + ",hostfwd=tcp::8080-:80,hostfwd=udp::53-:53"
                                + " -device virtio-net-pci,netdev=outside,mac=06:53:c0:a8:5e:0b"
                                + " -netdev socket,id=hosts,mcast=239.83.")
                .endsWith(",localaddr=127.0.0.1 -device virtio-net-pci,netdev=hosts,mac=02:53:c0:a8:5e:0b"
                        + " -device virtio-rng-pci");
        assertThat(Files.getPosixFilePermissions(Path.of(home, "seed.iso"))).hasSize(2);
    }

    @Test
    void hosts_of_one_topology_hear_each_other_and_have_addresses_and_ports_of_their_own() throws Exception {
        List<Found> hosts = List.of(create("alpha", Map.of()), create("beta", Map.of()));

        assertThat(hosts)
                .extracting(host -> host.privateAddress().orElseThrow())
                .containsExactly("192.168.94.11", "192.168.94.12");
        assertThat(hosts)
                .extracting(host -> host.endpoint().orElseThrow().port())
                .doesNotHaveDuplicates();
        assertThat(qemu.lines.stream()
                        .filter(line -> line.contains("mcast="))
                        .map(line -> line.replaceAll(".*mcast=([^ ]+).*", "$1")))
                .hasSize(2)
                .containsOnly(qemu.lines.get(1).replaceAll(".*mcast=([^ ]+).*", "$1"));
    }

    @Test
    void a_host_that_ended_or_was_paused_runs_again_after_the_next_create() throws Exception {
        Found host = create("alpha", Map.of());
        Path socket = Path.of(host.id(), "qmp");
        qemu.running.put(socket, "paused");
        assertThat(driver().find(sites().site(settings()), sites().tag("alpha")))
                .map(Found::ready)
                .contains(false);
        assertThat(create("alpha", Map.of())).isEqualTo(host);

        qemu.running.remove(socket);
        assertThat(create("alpha", Map.of())).isEqualTo(host);
        assertThat(qemu.lines).filteredOn(line -> line.startsWith("qemu-img")).hasSize(1);
    }

    @Test
    void a_host_whose_login_key_was_lost_or_whose_size_changes_starts_anew_from_its_own_disk() throws Exception {
        Found host = create("alpha", Map.of());
        new LoginKey(sites().site(Map.of()), "qemu").remove();

        Found again = create("alpha", Map.of());
        Found larger = create("alpha", Map.of("memory", Values.number(2L << 30)));

        assertThat(again.endpoint().orElseThrow().trust())
                .isNotEqualTo(host.endpoint().orElseThrow().trust());
        assertThat(larger.endpoint()).isEqualTo(again.endpoint());
        assertThat(larger.settings().get("memory")).isEqualTo(Values.number(2L << 30));
        assertThat(qemu.lines)
                .filteredOn(line -> line.equals("system_powerdown"))
                .hasSize(2);
        assertThat(qemu.lines).filteredOn(line -> line.startsWith("qemu-img")).hasSize(1);
    }

    @Test
    void whatever_changes_on_a_machine_that_stays_starts_it_again() {
        assertThat(driver().settings().attributes().stream()
                        .filter(setting -> !setting.replaces())
                        .map(Attribute::name)
                        .filter(name -> !name.equals("checksum")))
                .containsExactlyInAnyOrderElementsOf(driver().restartedBy());
    }

    @Test
    void a_host_that_is_not_to_use_kvm_any_more_starts_anew_without_it() throws Exception {
        Found host = create("alpha", Map.of());
        Found imitated = create("alpha", Map.of("kvm", Values.bool(false)));

        assertThat(imitated.endpoint()).isEqualTo(host.endpoint());
        assertThat(qemu.lines)
                .filteredOn(line -> line.startsWith("qemu-system"))
                .last()
                .asString()
                .contains(" -machine q35 -accel tcg -cpu max ");
    }

    @Test
    void hosts_are_listed_by_their_marks_without_any_record() throws Exception {
        Found host = create("alpha", Map.of());
        assertThat(driver().ours(sites().site(Map.of()))).singleElement().satisfies(tagged -> {
            assertThat(tagged.tag()).isEqualTo(sites().tag("alpha"));
            assertThat(tagged.host()).isEqualTo(host);
        });
    }
}
