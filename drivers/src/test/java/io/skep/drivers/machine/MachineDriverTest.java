package io.skep.drivers.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.drivers.Driver;
import io.skep.drivers.DriverUnavailableException;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.contract.PoweredContract;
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

/** The driver keeps the contract, and more, with a plugin in memory and real folders. */
class MachineDriverTest extends PoweredContract {

    private final FakePlugins plugins = new FakePlugins();

    @Override
    protected Map<String, Value> settings() {
        return settings(Map.of("folder-size", Values.number(7)));
    }

    private static Map<String, Value> settings(Map<String, Value> options) {
        return Map.of("plugin", Values.text("folder"), "options", Entries.of(options));
    }

    private Driver driver(Plugins some) {
        return new MachineDriver(
                some, (address, port) -> "ssh-ed25519 AAAA", Map.of("FOLDER_TOKEN", "s3cret"), folder.resolve("store"));
    }

    @Override
    protected Driver driver() {
        return driver(plugins);
    }

    @Override
    protected Driver dyingAfter(int acts) {
        return driver(new DyingPlugins(plugins, new AtomicInteger(acts)));
    }

    @Override
    protected int objects() {
        int folders = new MachineDirectories(folder.resolve("store")).all().size();
        return folders + plugins.machines.size();
    }

    private Path machineFolder() {
        return new MachineDirectories(folder.resolve("store")).of(sites().tag("alpha"));
    }

    @Override
    protected Object foreign(HostTag tag) throws Exception {
        Files.createDirectories(machineFolder());
        Files.writeString(machineFolder().resolve("id_rsa"), "mine");
        return foreignNow(tag);
    }

    @Override
    protected Object foreignNow(HostTag tag) throws Exception {
        return Files.readString(machineFolder().resolve("id_rsa"));
    }

    private Found create(Map<String, Value> options) throws Exception {
        return driver().create(sites().site(settings(options)), sites().tag("alpha"));
    }

    @Test
    void a_plugin_is_told_what_is_written_or_in_the_environment_or_usual() throws Exception {
        create(Map.of("folder-size", Values.text("9")));

        assertThat(record())
                .contains("\\\"folder-size\\\":9", "\\\"folder-token\\\":\\\"s3cret\\\"", "engine-install-url");
        assertThat(Files.getPosixFilePermissions(machineFolder().resolve("skep.json")))
                .hasSize(2);
        assertThat(Files.getPosixFilePermissions(machineFolder())).hasSize(3);
    }

    private String record() throws Exception {
        return Files.readString(machineFolder().resolve("skep.json"));
    }

    @Test
    void an_option_that_the_plugin_does_not_know_is_refused_before_anything_is_made() throws Exception {
        Entries wrong = Entries.of(settings(Map.of("folder-sise", Values.number(1), "folder-size", Values.text("x"))));

        assertThat(driver().problems(wrong))
                .containsExactly(
                        "The plugin folder has no option \"folder-sise\". Did you mean \"folder-size\"?",
                        "The option \"folder-size\" is a whole number.");
        assertThatThrownBy(() -> create(Map.of("folder-sise", Values.number(1))))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("folder-sise");
        assertThat(machineFolder()).isEmptyDirectory();
        assertThat(driver().find(sites().site(settings()), sites().tag("alpha")))
                .isEmpty();
        driver().destroy(sites().site(settings()), sites().tag("alpha"));
    }

    @Test
    void what_a_failed_creation_left_is_removed_at_once() {
        plugins.refuses = "create";

        assertThatThrownBy(() -> create(Map.of()))
                .isInstanceOf(RemoteException.class)
                .hasMessage("The plugin folder says: no");
        assertThat(objects()).isZero();
        assertThat(plugins.running()).isZero();
    }

    @Test
    void a_failed_creation_whose_rest_cannot_be_removed_now_is_removed_later() throws Exception {
        plugins.refuses = "create remove";
        assertThatThrownBy(() -> create(Map.of())).isInstanceOf(RemoteException.class);
        assertThat(plugins.machines).hasSize(1);

        plugins.refuses = "";
        driver().destroy(sites().site(settings()), sites().tag("alpha"));
        assertThat(objects()).isZero();
    }

    @Test
    void a_machine_that_was_refused_before_it_was_made_is_not_removed_by_the_plugin() throws Exception {
        plugins.refuses = "check";
        assertThatThrownBy(() -> create(Map.of())).isInstanceOf(RemoteException.class);

        plugins.refuses = "";
        assertThat(create(Map.of()).ready()).isTrue();
        assertThat(plugins.calls).doesNotContain("remove");
    }

    @Test
    void a_machine_that_was_stopped_is_started_by_the_next_creation() throws Exception {
        Found host = create(Map.of());
        plugins.machines.replaceAll((id, power) -> Plugin.Power.STOPPED);
        assertThat(driver().find(sites().site(settings()), sites().tag("alpha")))
                .map(Found::ready)
                .contains(false);

        assertThat(create(Map.of())).isEqualTo(host);
        assertThat(plugins.calls).endsWith("start");
    }

    @Test
    void of_a_machine_made_on_another_computer_nothing_is_said() throws Exception {
        assertThatThrownBy(() -> driver().find(sites().site(settings()), sites().tag("alpha")))
                .isInstanceOf(DriverUnavailableException.class)
                .hasMessageContaining("copy the folder " + machineFolder());
        create(Map.of());
        driver().destroy(sites().site(settings()), sites().tag("alpha"));
        assertThat(driver().find(sites().site(settings()), sites().tag("alpha")))
                .isEmpty();
    }

    @Test
    void a_machine_that_its_plugin_cannot_remove_stays_recorded() throws Exception {
        create(Map.of());
        plugins.refuses = "remove";
        assertThatThrownBy(() -> driver().destroy(sites().site(settings()), sites().tag("alpha")))
                .isInstanceOf(RemoteException.class)
                .hasMessageContaining("empty the folder " + machineFolder());

        plugins.refuses = "";
        driver().destroy(sites().site(settings()), sites().tag("alpha"));
        assertThat(objects()).isZero();
    }

    @Test
    void machines_of_a_topology_are_listed_by_what_is_written_of_them() throws Exception {
        Found host = create(Map.of());

        assertThat(driver().ours(sites().site(Map.of()))).singleElement().satisfies(tagged -> {
            assertThat(tagged.tag()).isEqualTo(sites().tag("alpha"));
            assertThat(tagged.host()).isEqualTo(host);
        });
    }
}
