package io.skep.drivers.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.drivers.Driver;
import io.skep.drivers.DriverUnavailableException;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.contract.PoweredContract;
import io.skep.drivers.machine.Plugin.MachineState;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Runs the driver contract and driver-specific tests with an in-memory plugin and real directories. */
class MachineDriverTest extends PoweredContract {

    private final FakePlugins plugins = new FakePlugins();

    @Override
    protected Map<String, Value> settings() {
        return settings(Map.of("folder-size", Values.number(7)));
    }

    private static Map<String, Value> settings(Map<String, Value> options) {
        return Map.of("plugin", Values.text("folder"), "options", Entries.of(options));
    }

    private Driver driver(Plugins driverPlugins) {
        return new MachineDriver(
                driverPlugins,
                (address, port) -> "ssh-ed25519 AAAA",
                Map.of("FOLDER_TOKEN", "s3cret"),
                folder.resolve("store"));
    }

    @Override
    protected Driver driver() {
        return driver(plugins);
    }

    @Override
    protected Driver dyingAfter(int mutations) {
        return driver(new CrashingPlugins(plugins, new AtomicInteger(mutations)));
    }

    @Override
    protected int objects() {
        int directories = new MachineDirectories(folder.resolve("store")).all().size();
        return directories + plugins.machines.size();
    }

    private Path machineDirectory() {
        return new MachineDirectories(folder.resolve("store")).pathOf(sites().tag("alpha"));
    }

    @Override
    protected Object foreign(HostTag tag) throws Exception {
        Files.createDirectories(machineDirectory());
        Files.writeString(machineDirectory().resolve("id_rsa"), "mine");
        return foreignNow(tag);
    }

    @Override
    protected Object foreignNow(HostTag tag) throws Exception {
        return Files.readString(machineDirectory().resolve("id_rsa"));
    }

    private Found create(Map<String, Value> options) throws Exception {
        return driver().create(sites().site(settings(options)), sites().tag("alpha"));
    }

    @Test
    void sends_configured_environment_and_default_values_to_the_plugin() throws Exception {
        create(Map.of("folder-size", Values.text("9")));

        assertThat(readMetadata())
                .contains("\\\"folder-size\\\":9", "\\\"folder-token\\\":\\\"s3cret\\\"", "engine-install-url");
        assertThat(Files.getPosixFilePermissions(machineDirectory().resolve("skep.json")))
                .hasSize(2);
        assertThat(Files.getPosixFilePermissions(machineDirectory())).hasSize(3);
    }

    private String readMetadata() throws Exception {
        return Files.readString(machineDirectory().resolve("skep.json"));
    }

    @Test
    void rejects_an_unknown_option_before_creating_anything() throws Exception {
        Entries invalid =
                Entries.of(settings(Map.of("folder-sise", Values.number(1), "folder-size", Values.text("x"))));

        assertThat(driver().problems(invalid))
                .containsExactly(
                        "The plugin folder has no option \"folder-sise\". Did you mean \"folder-size\"?",
                        "The option \"folder-size\" must be a whole number.");
        assertThatThrownBy(() -> create(Map.of("folder-sise", Values.number(1))))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("folder-sise");
        assertThat(machineDirectory()).isEmptyDirectory();
        assertThat(driver().find(sites().site(settings()), sites().tag("alpha")))
                .isEmpty();
        driver().destroy(sites().site(settings()), sites().tag("alpha"));
    }

    @Test
    void removes_the_leftovers_of_a_failed_creation_immediately() {
        plugins.failingCalls = "create";

        assertThatThrownBy(() -> create(Map.of()))
                .isInstanceOf(RemoteException.class)
                .hasMessage("The plugin folder failed: no");
        assertThat(objects()).isZero();
        assertThat(plugins.runningCount()).isZero();
    }

    @Test
    void destroy_removes_leftovers_that_a_failed_creation_could_not() throws Exception {
        plugins.failingCalls = "create remove";
        assertThatThrownBy(() -> create(Map.of())).isInstanceOf(RemoteException.class);
        assertThat(plugins.machines).hasSize(1);

        plugins.failingCalls = "";
        driver().destroy(sites().site(settings()), sites().tag("alpha"));
        assertThat(objects()).isZero();
    }

    @Test
    void does_not_call_remove_after_a_failed_pre_create_check() throws Exception {
        plugins.failingCalls = "check";
        assertThatThrownBy(() -> create(Map.of())).isInstanceOf(RemoteException.class);

        plugins.failingCalls = "";
        assertThat(create(Map.of()).ready()).isTrue();
        assertThat(plugins.calls).doesNotContain("remove");
    }

    @Test
    void create_starts_a_stopped_machine() throws Exception {
        Found host = create(Map.of());
        plugins.machines.replaceAll((id, power) -> MachineState.STOPPED);
        assertThat(driver().find(sites().site(settings()), sites().tag("alpha")))
                .map(Found::ready)
                .contains(false);

        assertThat(create(Map.of())).isEqualTo(host);
        assertThat(plugins.calls).endsWith("start");
    }

    @Test
    void reports_a_machine_created_on_another_computer_as_unavailable() throws Exception {
        assertThatThrownBy(() -> driver().find(sites().site(settings()), sites().tag("alpha")))
                .isInstanceOf(DriverUnavailableException.class)
                .hasMessageContaining("copy the directory " + machineDirectory());
        create(Map.of());
        driver().destroy(sites().site(settings()), sites().tag("alpha"));
        assertThat(driver().find(sites().site(settings()), sites().tag("alpha")))
                .isEmpty();
    }

    @Test
    void keeps_the_metadata_of_a_machine_that_its_plugin_cannot_remove() throws Exception {
        create(Map.of());
        plugins.failingCalls = "remove";
        assertThatThrownBy(() -> driver().destroy(sites().site(settings()), sites().tag("alpha")))
                .isInstanceOf(RemoteException.class)
                .hasMessageContaining("empty the directory " + machineDirectory());

        plugins.failingCalls = "";
        driver().destroy(sites().site(settings()), sites().tag("alpha"));
        assertThat(objects()).isZero();
    }

    @Test
    void lists_the_machines_of_a_topology_from_their_metadata() throws Exception {
        Found host = create(Map.of());

        assertThat(driver().listHosts(sites().site(Map.of()))).singleElement().satisfies(tagged -> {
            assertThat(tagged.tag()).isEqualTo(sites().tag("alpha"));
            assertThat(tagged.host()).isEqualTo(host);
        });
    }
}
