package io.skep.drivers.qemu;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.drivers.PowerControl;
import io.skep.drivers.contract.PoweredContract;
import io.skep.drivers.contract.Sites;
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

/** Runs the driver contract and QEMU-specific tests with an in-memory QEMU and real directories. */
class QemuDriverTest extends PoweredContract {

    private final FakeQemu qemu = new FakeQemu();

    @BeforeEach
    void create_an_image() throws IOException {
        Files.write(folder.resolve("small.img"), new byte[4096]);
        Files.createDirectory(folder.resolve("machines"));
    }

    @Override
    protected Map<String, Value> settings() {
        return Map.of("image", Values.text(folder.resolve("small.img").toString()));
    }

    @Override
    protected Driver driver() {
        qemu.crashAfter(Integer.MAX_VALUE);
        return new QemuDriver(qemu, (host, endpoint) -> {}, folder.resolve("cache"), folder.resolve("machines"));
    }

    @Override
    protected Driver dyingAfter(int mutations) {
        Driver driver = driver();
        qemu.crashAfter(mutations);
        return driver;
    }

    @Override
    protected int objects() throws IOException {
        try (Stream<Path> directories = Files.list(folder.resolve("machines"))) {
            return (int) directories.count() + qemu.running.size();
        }
    }

    @Override
    protected Object foreign(HostTag tag) throws Exception {
        Path path = new QemuDirectories(folder.resolve("machines")).pathOf(tag);
        Files.createDirectory(path);
        Files.writeString(path.resolve("disk.qcow2"), "mine");
        return foreignNow(tag);
    }

    @Override
    protected Object foreignNow(HostTag tag) throws Exception {
        return Files.readString(
                new QemuDirectories(folder.resolve("machines")).pathOf(tag).resolve("disk.qcow2"));
    }

    private Found create(String name, Map<String, Value> overrides) throws Exception {
        Map<String, Value> all = new HashMap<>(settings());
        all.putAll(overrides);
        return driver().create(sites().site(all), sites().tag(name));
    }

    @Test
    void a_host_boots_from_a_clone_of_the_image_with_two_interfaces() throws Exception {
        Found host = create("alpha", Map.of("publish_ports", Values.texts(List.of("8080:80", "53:53/udp"))));
        int port = host.endpoint().orElseThrow().port();
        String home = host.id();

        assertThat(qemu.commandLines.getFirst())
                .isEqualTo("qemu-img create -q -f qcow2 -F raw -b " + folder.resolve("small.img") + " " + home
                        + "/disk.qcow2 20480M");
        assertThat(qemu.commandLines.get(1))
                .startsWith(
                        "qemu-system-x86_64 -name " + topology + "-alpha -machine q35 -accel kvm -accel tcg -cpu max"
                                + " -smp 1 -m 1024 -display none -daemonize -pidfile " + home + "/pid -qmp unix:" + home
                                + "/qmp,server=on,wait=off -serial file:" + home + "/console.log"
                                + " -drive file=" + home + "/disk.qcow2,if=virtio,format=qcow2"
                                + " -drive file=" + home + "/seed.iso,if=virtio,format=raw,readonly=on"
                                + " -netdev user,id=outside,net=198.51.100.0/24,hostfwd=tcp:127.0.0.1:" + port + "-:22"
                                + ",hostfwd=tcp::8080-:80,hostfwd=udp::53-:53"
                                + " -device virtio-net-pci,netdev=outside,mac=06:53:c0:a8:5e:0b"
                                + " -netdev socket,id=hosts,mcast=239.83.")
                .endsWith(",localaddr=127.0.0.1 -device virtio-net-pci,netdev=hosts,mac=02:53:c0:a8:5e:0b"
                        + " -device virtio-rng-pci");
        assertThat(Files.getPosixFilePermissions(Path.of(home, "seed.iso"))).hasSize(2);
    }

    @Test
    void a_machine_that_has_the_default_nat_network_keeps_running_and_keeps_that_network() throws Exception {
        Path home = Path.of(create("alpha", Map.of()).id());
        Path metadata = home.resolve("skep.json");
        Files.writeString(metadata, Files.readString(metadata).replaceFirst("\"nat_network\": ?\"[^\"]*\",", ""));
        int commands = qemu.commandLines.size();

        assertThat(create("alpha", Map.of()).ready()).isTrue();
        assertThat(qemu.commandLines).hasSize(commands + 1).endsWith("cont");

        create("alpha", Map.of("cpus", Values.number(2)));
        assertThat(qemu.commandLines.getLast()).contains(" -smp 2 ", " user,id=outside,hostfwd=");
    }

    @Test
    void a_boot_and_a_shutdown_name_the_host() throws Exception {
        Sites sites = sites();
        driver().create(sites.site(settings()), sites.tag("alpha"));

        ((PowerControl) driver()).setPower(sites.site(settings()), sites.tag("alpha"), PowerControl.Power.OFF);

        assertThat(sites.lines).endsWith("Waiting for SSH on host alpha", "Shutting down host alpha");
    }

    @Test
    void hosts_of_a_topology_share_a_network_and_have_distinct_addresses_and_ports() throws Exception {
        List<Found> hosts = List.of(create("alpha", Map.of()), create("beta", Map.of()));

        assertThat(hosts)
                .extracting(host -> host.privateAddress().orElseThrow())
                .containsExactly("192.168.94.11", "192.168.94.12");
        assertThat(hosts)
                .extracting(host -> host.endpoint().orElseThrow().port())
                .doesNotHaveDuplicates();
        assertThat(qemu.commandLines.stream()
                        .filter(line -> line.contains("mcast="))
                        .map(line -> line.replaceAll(".*mcast=([^ ]+).*", "$1")))
                .hasSize(2)
                .containsOnly(qemu.commandLines.get(1).replaceAll(".*mcast=([^ ]+).*", "$1"));
    }

    @Test
    void create_restarts_a_host_that_exited_or_was_paused() throws Exception {
        Found host = create("alpha", Map.of());
        Path socket = Path.of(host.id(), "qmp");
        qemu.running.put(socket, "paused");
        assertThat(driver().find(sites().site(settings()), sites().tag("alpha")))
                .map(Found::ready)
                .contains(false);
        assertThat(create("alpha", Map.of())).isEqualTo(host);

        qemu.running.remove(socket);
        assertThat(create("alpha", Map.of())).isEqualTo(host);
        assertThat(qemu.commandLines)
                .filteredOn(line -> line.startsWith("qemu-img"))
                .hasSize(1);
    }

    @Test
    void a_lost_login_key_or_a_resize_reboots_the_host_and_keeps_its_disk() throws Exception {
        Found host = create("alpha", Map.of());
        new LoginKey(sites().site(Map.of()), "qemu").remove();

        Found rekeyed = create("alpha", Map.of());
        Found larger = create("alpha", Map.of("memory", Values.number(2L << 30)));

        assertThat(rekeyed.endpoint().orElseThrow().trust())
                .isNotEqualTo(host.endpoint().orElseThrow().trust());
        assertThat(larger.endpoint()).isEqualTo(rekeyed.endpoint());
        assertThat(larger.settings().get("memory")).isEqualTo(Values.number(2L << 30));
        assertThat(qemu.commandLines)
                .filteredOn(line -> line.equals("system_powerdown"))
                .hasSize(2);
        assertThat(qemu.commandLines)
                .filteredOn(line -> line.startsWith("qemu-img"))
                .hasSize(1);
    }

    @Test
    void every_in_place_setting_change_restarts_the_machine() {
        assertThat(driver().settings().attributes().stream()
                        .filter(setting -> !setting.replaces())
                        .map(Attribute::name)
                        .filter(name -> !name.equals("checksum")))
                .containsExactlyInAnyOrderElementsOf(driver().restartedBy());
    }

    @Test
    void disabling_kvm_restarts_the_host_without_it() throws Exception {
        Found host = create("alpha", Map.of());
        Found emulated = create("alpha", Map.of("kvm", Values.bool(false)));

        assertThat(emulated.endpoint()).isEqualTo(host.endpoint());
        assertThat(qemu.commandLines)
                .filteredOn(line -> line.startsWith("qemu-system"))
                .last()
                .asString()
                .contains(" -machine q35 -accel tcg -cpu max ");
    }

    @Test
    void lists_hosts_by_their_metadata_without_the_state() throws Exception {
        Found host = create("alpha", Map.of());
        assertThat(driver().listHosts(sites().site(Map.of()))).singleElement().satisfies(tagged -> {
            assertThat(tagged.tag()).isEqualTo(sites().tag("alpha"));
            assertThat(tagged.host()).isEqualTo(host);
        });
    }
}
