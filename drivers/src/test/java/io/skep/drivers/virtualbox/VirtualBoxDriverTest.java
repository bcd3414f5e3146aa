package io.skep.drivers.virtualbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.drivers.PowerControl;
import io.skep.drivers.contract.PoweredContract;
import io.skep.drivers.contract.Sites;
import io.skep.drivers.support.HostLabels;
import io.skep.drivers.vm.VmSettings;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.schema.Attribute;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs the driver contract and VirtualBox-specific tests against an in-memory VirtualBox. */
class VirtualBoxDriverTest extends PoweredContract {

    private FakeVirtualBox virtualBox;

    @BeforeEach
    void create_an_image_and_a_fake_virtualbox() throws IOException {
        Files.write(folder.resolve("small.img"), new byte[4096]);
        virtualBox = new FakeVirtualBox(folder.resolve("machines"));
    }

    @Override
    protected Map<String, Value> settings() {
        return Map.of("image", Values.text(folder.resolve("small.img").toString()), "disk", Values.number(1 << 20));
    }

    private Driver driver(VBoxManage vboxManage) {
        return new VirtualBoxDriver(vboxManage, (host, endpoint) -> {}, folder.resolve("cache"));
    }

    @Override
    protected Driver driver() {
        return driver(virtualBox);
    }

    @Override
    protected Driver dyingAfter(int mutations) {
        return driver(new CrashingVirtualBox(virtualBox, new AtomicInteger(mutations)));
    }

    @Override
    protected int objects() throws Exception {
        try (var directories = Files.list(folder.resolve("machines"))) {
            return virtualBox.machines.size() + (int) directories.count() + virtualBox.media.size();
        }
    }

    @Override
    protected Object foreign(HostTag tag) {
        virtualBox.add(HostLabels.localName(tag), "11111111-2222-3333-4444-555555555555");
        return foreignNow(tag);
    }

    @Override
    protected Object foreignNow(HostTag tag) {
        return virtualBox.machines.toString();
    }

    private Found create(String name, Map<String, Value> overrides) throws Exception {
        Map<String, Value> all = new HashMap<>(settings());
        all.putAll(overrides);
        return driver().create(sites().site(all), sites().tag(name));
    }

    private FakeVirtualBox.Machine machine(Found host) {
        return virtualBox.machine(host.id());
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
    void a_boot_and_a_shutdown_name_the_host() throws Exception {
        Sites sites = sites();
        driver().create(sites.site(settings()), sites.tag("alpha"));

        ((PowerControl) driver()).setPower(sites.site(settings()), sites.tag("alpha"), PowerControl.Power.OFF);

        assertThat(sites.lines).endsWith("Waiting for SSH on host alpha", "Shutting down host alpha");
    }

    @Test
    void hosts_have_distinct_private_addresses_and_ssh_ports() throws Exception {
        List<Found> hosts = List.of(create("alpha", Map.of()), create("beta", Map.of()), create("gamma", Map.of()));

        assertThat(hosts)
                .extracting(host -> host.privateAddress().orElseThrow())
                .containsExactly("192.168.94.11", "192.168.94.12", "192.168.94.13");
        assertThat(hosts)
                .extracting(host -> host.endpoint().orElseThrow().port())
                .doesNotHaveDuplicates();
        assertThat(hosts)
                .allSatisfy(host ->
                        assertThat(host.endpoint().orElseThrow().address()).isEqualTo("127.0.0.1"));
    }

    @Test
    void creates_the_base_disk_once_for_all_hosts_and_topologies() throws Exception {
        create("alpha", Map.of());
        create("beta", Map.of());

        assertThat(virtualBox.commandLines)
                .filteredOn(line -> line.contains("convertfromraw"))
                .hasSize(1);
        assertThat(folder.resolve("cache/virtualbox")).isDirectoryContaining("glob:**.vdi");
        assertThat(folder.resolve("cache/virtualbox")).isDirectoryNotContaining("glob:**.raw");
    }

    @Test
    void the_private_host_key_is_in_an_owner_only_seed_and_in_no_command() throws Exception {
        Found host = create("alpha", Map.of());
        Path seed = folder.resolve("machines").resolve(topology + "-alpha").resolve("seed.iso");

        assertThat(Files.readString(seed, java.nio.charset.StandardCharsets.ISO_8859_1))
                .contains("PRIVATE KEY", "local-hostname: alpha", "192.168.94.11/24");
        assertThat(Files.getPosixFilePermissions(seed)).hasSize(2);
        assertThat(String.join("\n", virtualBox.commandLines)).doesNotContain("PRIVATE");
        assertThat(host.endpoint().orElseThrow().trust().toString()).contains("ssh-ed25519");
    }

    @Test
    void create_starts_a_host_that_was_stopped_saved_or_paused() throws Exception {
        Found host = create("alpha", Map.of());
        for (String state : List.of("poweroff", "saved", "paused", "aborted")) {
            FakeVirtualBox.setState(machine(host), state);
            assertThat(driver().find(sites().site(settings()), sites().tag("alpha")))
                    .map(Found::ready)
                    .as(state)
                    .contains(false);
            assertThat(create("alpha", Map.of())).as(state).isEqualTo(host);
        }
    }

    @Test
    void picks_a_new_port_if_the_old_one_was_taken_while_the_host_was_off() throws Exception {
        Found host = create("alpha", Map.of());
        int port = host.endpoint().orElseThrow().port();
        FakeVirtualBox.setState(machine(host), "poweroff");
        try (ServerSocket other = new ServerSocket(port, 1, java.net.InetAddress.getLoopbackAddress())) {
            assertThat(other.isBound()).isTrue();
            assertThat(create("alpha", Map.of()).endpoint().orElseThrow().port())
                    .isNotEqualTo(port);
        }
    }

    @Test
    void a_host_whose_login_key_was_lost_is_reconfigured_and_keeps_its_disk() throws Exception {
        Found host = create("alpha", Map.of());
        new LoginKey(sites().site(Map.of()), "virtualbox").remove();
        assertThat(driver().find(sites().site(settings()), sites().tag("alpha")))
                .map(Found::ready)
                .contains(false);

        Found rekeyed = create("alpha", Map.of());

        assertThat(rekeyed.id()).isEqualTo(host.id());
        assertThat(rekeyed.ready()).isTrue();
        assertThat(rekeyed.endpoint().orElseThrow().trust())
                .isNotEqualTo(host.endpoint().orElseThrow().trust());
        assertThat(virtualBox.commandLines).noneMatch(line -> line.contains("unregistervm"));
    }

    @Test
    void adding_memory_restarts_the_host_gracefully() throws Exception {
        Found host = create("alpha", Map.of());
        Found larger = create("alpha", Map.of("memory", Values.number(2L << 30), "cpus", Values.number(2)));

        assertThat(larger.id()).isEqualTo(host.id());
        assertThat(larger.settings().get("memory")).isEqualTo(Values.number(2L << 30));
        assertThat(virtualBox.commandLines)
                .containsSubsequence(
                        "VBoxManage controlvm " + host.id() + " acpipowerbutton",
                        "VBoxManage modifyvm " + host.id() + " --cpus 2 --memory 2048",
                        "VBoxManage startvm " + host.id() + " --type headless");
    }

    @Test
    void lists_hosts_by_their_metadata_with_their_settings() throws Exception {
        Found host = create("alpha", Map.of("publish_ports", Values.texts(List.of("8080:80"))));

        assertThat(driver().listHosts(sites().site(Map.of()))).singleElement().satisfies(tagged -> {
            assertThat(tagged.tag()).isEqualTo(sites().tag("alpha"));
            assertThat(tagged.host().id()).isEqualTo(host.id());
            assertThat(tagged.host().settings().get("publish_ports")).isEqualTo(Values.texts(List.of("8080:80")));
        });
    }

    @Test
    void does_not_store_the_checksum_or_the_image_url_on_the_machine() {
        Map<String, Value> settings = Map.of(
                "image", Values.text("https://me:secret@example.com/a.img"), "checksum", Values.text("0".repeat(64)));
        assertThat(VmSettings.storableSettings(Entries.of(settings))).isEqualTo(Entries.NONE);
    }

    @Test
    void a_missing_kernel_driver_is_reported_before_anything_is_created() {
        virtualBox.unavailableReason = java.util.Optional.of("VirtualBox's kernel driver is not loaded");
        assertThatThrownBy(() -> create("alpha", Map.of()))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("kernel driver");
        assertThat(virtualBox.machines).isEmpty();
    }

    @Test
    void a_machine_that_stops_after_starting_fails_with_the_location_of_its_console_log() {
        virtualBox.stateAfterStart = "aborted";
        assertThatThrownBy(() -> create("alpha", Map.of()))
                .isInstanceOf(RemoteException.class)
                .hasMessageContaining("alpha is aborted")
                .hasMessageContaining(topology + "-alpha");
    }
}
