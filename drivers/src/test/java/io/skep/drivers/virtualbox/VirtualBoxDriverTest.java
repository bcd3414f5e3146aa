package io.skep.drivers.virtualbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.drivers.contract.PoweredContract;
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

/** The driver keeps the contract, and more, on a VirtualBox in memory. */
class VirtualBoxDriverTest extends PoweredContract {

    private FakeVirtualBox box;

    @BeforeEach
    void an_image_and_a_virtual_box() throws IOException {
        Files.write(folder.resolve("small.img"), new byte[4096]);
        box = new FakeVirtualBox(folder.resolve("machines"));
    }

    @Override
    protected Map<String, Value> settings() {
        return Map.of("image", Values.text(folder.resolve("small.img").toString()), "disk", Values.number(1 << 20));
    }

    private Driver driver(VBoxManage manage) {
        return new VirtualBoxDriver(manage, (host, endpoint) -> {}, folder.resolve("cache"));
    }

    @Override
    protected Driver driver() {
        return driver(box);
    }

    @Override
    protected Driver dyingAfter(int acts) {
        return driver(new DyingVirtualBox(box, new AtomicInteger(acts)));
    }

    @Override
    protected int objects() throws Exception {
        try (var folders = Files.list(folder.resolve("machines"))) {
            return box.machines.size() + (int) folders.count() + box.media.size();
        }
    }

    @Override
    protected Object foreign(HostTag tag) {
        box.add(VirtualMachines.nameFor(tag), "11111111-2222-3333-4444-555555555555");
        return foreignNow(tag);
    }

    @Override
    protected Object foreignNow(HostTag tag) {
        return box.machines.toString();
    }

    private Found create(String name, Map<String, Value> more) throws Exception {
        Map<String, Value> all = new HashMap<>(settings());
        all.putAll(more);
        return driver().create(sites().site(all), sites().tag(name));
    }

    private FakeVirtualBox.Machine machine(Found host) {
        return box.machine(host.id());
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
    void hosts_reach_each_other_by_addresses_and_are_reached_by_ports_that_are_all_different() throws Exception {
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
    void the_disk_of_an_image_is_made_once_for_all_hosts_and_topologies() throws Exception {
        create("alpha", Map.of());
        create("beta", Map.of());

        assertThat(box.lines)
                .filteredOn(line -> line.contains("convertfromraw"))
                .hasSize(1);
        assertThat(folder.resolve("cache/virtualbox")).isDirectoryContaining("glob:**.vdi");
        assertThat(folder.resolve("cache/virtualbox")).isDirectoryNotContaining("glob:**.raw");
    }

    @Test
    void the_host_key_is_on_a_disk_that_only_its_owner_reads_and_in_no_command() throws Exception {
        Found host = create("alpha", Map.of());
        Path seed = folder.resolve("machines").resolve(topology + "-alpha").resolve("seed.iso");

        assertThat(Files.readString(seed, java.nio.charset.StandardCharsets.ISO_8859_1))
                .contains("PRIVATE KEY", "local-hostname: alpha", "192.168.94.11/24");
        assertThat(Files.getPosixFilePermissions(seed)).hasSize(2);
        assertThat(String.join("\n", box.lines)).doesNotContain("PRIVATE");
        assertThat(host.endpoint().orElseThrow().trust().toString()).contains("ssh-ed25519");
    }

    @Test
    void a_host_that_was_stopped_saved_or_paused_runs_again_after_the_next_create() throws Exception {
        Found host = create("alpha", Map.of());
        for (String state : List.of("poweroff", "saved", "paused", "aborted")) {
            FakeVirtualBox.state(machine(host), state);
            assertThat(driver().find(sites().site(settings()), sites().tag("alpha")))
                    .map(Found::ready)
                    .as(state)
                    .contains(false);
            assertThat(create("alpha", Map.of())).as(state).isEqualTo(host);
        }
    }

    @Test
    void a_port_that_was_taken_while_the_host_was_off_is_changed() throws Exception {
        Found host = create("alpha", Map.of());
        int port = host.endpoint().orElseThrow().port();
        FakeVirtualBox.state(machine(host), "poweroff");
        try (ServerSocket other = new ServerSocket(port, 1, java.net.InetAddress.getLoopbackAddress())) {
            assertThat(other.isBound()).isTrue();
            assertThat(create("alpha", Map.of()).endpoint().orElseThrow().port())
                    .isNotEqualTo(port);
        }
    }

    @Test
    void a_host_whose_login_key_was_lost_sets_itself_up_for_the_new_one_and_keeps_its_disk() throws Exception {
        Found host = create("alpha", Map.of());
        new LoginKey(sites().site(Map.of()), "virtualbox").remove();
        assertThat(driver().find(sites().site(settings()), sites().tag("alpha")))
                .map(Found::ready)
                .contains(false);

        Found again = create("alpha", Map.of());

        assertThat(again.id()).isEqualTo(host.id());
        assertThat(again.ready()).isTrue();
        assertThat(again.endpoint().orElseThrow().trust())
                .isNotEqualTo(host.endpoint().orElseThrow().trust());
        assertThat(box.lines).noneMatch(line -> line.contains("unregistervm"));
    }

    @Test
    void more_memory_comes_with_a_restart_in_order() throws Exception {
        Found host = create("alpha", Map.of());
        Found larger = create("alpha", Map.of("memory", Values.number(2L << 30), "cpus", Values.number(2)));

        assertThat(larger.id()).isEqualTo(host.id());
        assertThat(larger.settings().get("memory")).isEqualTo(Values.number(2L << 30));
        assertThat(box.lines)
                .containsSubsequence(
                        "VBoxManage controlvm " + host.id() + " acpipowerbutton",
                        "VBoxManage modifyvm " + host.id() + " --cpus 2 --memory 2048",
                        "VBoxManage startvm " + host.id() + " --type headless");
    }

    @Test
    void hosts_are_listed_by_their_marks_with_what_they_were_made_with() throws Exception {
        Found host = create("alpha", Map.of("publish_ports", Values.texts(List.of("8080:80"))));

        assertThat(driver().ours(sites().site(Map.of()))).singleElement().satisfies(tagged -> {
            assertThat(tagged.tag()).isEqualTo(sites().tag("alpha"));
            assertThat(tagged.host().id()).isEqualTo(host.id());
            assertThat(tagged.host().settings().get("publish_ports")).isEqualTo(Values.texts(List.of("8080:80")));
        });
    }

    @Test
    void a_checksum_and_an_image_that_may_hold_a_secret_are_not_written_on_the_machine() {
        Map<String, Value> settings = Map.of(
                "image", Values.text("https://me:secret@example.com/a.img"), "checksum", Values.text("0".repeat(64)));
        assertThat(VmSettings.kept(Entries.of(settings))).isEqualTo(Entries.NONE);
    }

    @Test
    void a_machine_without_the_kernel_driver_is_told_what_to_install_and_nothing_is_made() {
        box.hindrance = java.util.Optional.of("VirtualBox's kernel driver is not loaded");
        assertThatThrownBy(() -> create("alpha", Map.of()))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("kernel driver");
        assertThat(box.machines).isEmpty();
    }

    @Test
    void a_machine_that_does_not_stay_up_is_a_failure_that_tells_where_its_console_is() {
        box.stateAfterStart = "aborted";
        assertThatThrownBy(() -> create("alpha", Map.of()))
                .isInstanceOf(RemoteException.class)
                .hasMessageContaining("alpha is aborted")
                .hasMessageContaining(topology + "-alpha");
    }
}
