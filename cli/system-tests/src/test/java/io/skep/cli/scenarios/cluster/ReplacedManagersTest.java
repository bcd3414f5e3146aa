package io.skep.cli.scenarios.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.drivers.simulated.SimulatedMachine;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.simulated.Fate;
import io.skep.swarm.fake.FakeSwarm;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the swarm survives the replacement of its managers' hosts. */
@Tag("long")
class ReplacedManagersTest extends FleetFixture {

    private static final String TOPOLOGY = """
            skep { name = "shop" }
            host "m" {
              count = 3
              driver "simulated" { image = contains([], count.index) ? "debian-13" : "debian-12" }
              engine {}
              swarm { role = "manager" }
            }
            swarm {}
            network "back" {}
            service "web" {
              image    = "web:1"
              mode     = "global"
              networks = [network.back]
            }
            """;

    private final AtomicInteger minManagerCount = new AtomicInteger();

    private BooleanSupplier hostsUnreachable = () -> false;

    /**
     * Fails every operation while the hosts are marked unreachable, and records the lowest manager count seen after any
     * operation.
     */
    private final class ManagerCountingFate implements Fate {
        @Override
        public void before(String host, String operation) throws RemoteException {
            if (hostsUnreachable.getAsBoolean()) {
                throw new RemoteException(host + " is unreachable", false);
            }
        }

        @Override
        public void after(String host, String operation) {
            world.swarms().stream()
                    .mapToInt(swarm -> (int) swarm.objects("nodes").stream()
                            .filter(node ->
                                    node.path("Spec").path("Role").asString("").equals("manager"))
                            .count())
                    .forEach(managers -> minManagerCount.accumulateAndGet(managers, Math::min));
        }
    }

    @Override
    public Fate fate() {
        return new ManagerCountingFate();
    }

    @BeforeEach
    void create_three_managers() throws IOException {
        writeTopology(TOPOLOGY);
        succeed("apply", "-auto-approve");
    }

    @ParameterizedTest
    @ValueSource(strings = {"[0]", "[2]", "[0, 1]", "[1, 2]", "[0, 1, 2]"})
    void the_swarm_survives_replacing_manager_hosts(String changed) throws IOException {
        String swarm = swarmId();
        writeTopology(TOPOLOGY.replace("[]", changed));

        succeed("apply", "-auto-approve");

        assertThat(swarmId()).isEqualTo(swarm);
        assertThat(world.machines().all()).hasSize(3);
        assertThat(images()).filteredOn("debian-13"::equals).hasSize(changed.split(",", -1).length);
        assertThat(output(0, "status", "-full")).contains("Managers: 3 of 3 reachable; can tolerate 1 manager failure");
        assertThat(output(0, "plan", "-detailed-exitcode")).contains("No changes.");
    }

    @Test
    void a_replacement_that_failed_before_anything_was_removed_is_planned_again() throws IOException {
        writeTopology(TOPOLOGY.replace(
                "\"manager\"", "\"manager\"  listen_addr = count.index == 1 ? \"0.0.0.0:4444\" : null"));
        hostsUnreachable = () -> readJournal().contains("Demote m-1");
        expect(6, "apply", "-auto-approve");
        hostsUnreachable = () -> false;

        assertThat(output(0, "plan")).contains("node.m[1] must be replaced");
    }

    @Test
    void refuses_to_rejoin_the_only_manager() throws IOException {
        String singleManager = TOPOLOGY.replace("count = 3", "count = 1");
        writeTopology(singleManager);
        succeed("apply", "-auto-approve");
        String withListenAddress = "\"manager\"  listen_addr = \"0.0.0.0:4444\"";

        writeTopology(singleManager.replace("\"manager\"", withListenAddress));
        assertThat(output(8, "plan")).contains("The only manager cannot rejoin the swarm");

        writeTopology(TOPOLOGY.replace("\"manager\"", withListenAddress));
        succeed("apply", "-auto-approve");
    }

    @Test
    void changes_a_swarm_setting_in_the_same_plan() throws IOException {
        String swarm = swarmId();
        writeTopology(TOPOLOGY.replace("[]", "[0, 1, 2]").replace("swarm {}", "swarm { task_history_limit = 7 }"));

        minManagerCount.set(3);
        succeed("apply", "-auto-approve");

        assertThat(swarmId()).isEqualTo(swarm);
        assertThat(minManagerCount).as("lowest manager count").hasValue(2);
        assertThat(output(0, "plan", "-detailed-exitcode")).contains("No changes.");
    }

    @Test
    void replaces_an_unchanged_manager_host_with_the_replace_flag() {
        String swarm = swarmId();
        Map<String, Integer> before = machineNumbers();

        succeed("apply", "-auto-approve", "-replace=host.m[2]");

        assertThat(swarmId()).isEqualTo(swarm);
        Map<String, Integer> expected = new HashMap<>(before);
        expected.put("m-2", 4);
        assertThat(machineNumbers()).isEqualTo(expected);
        assertThat(output(0, "plan", "-detailed-exitcode")).contains("No changes.");
    }

    @Test
    void refuses_to_replace_managers_while_the_swarm_is_unreachable() {
        world.cut("m-0", Duration.ofHours(1));
        world.cut("m-2", Duration.ofHours(1));

        assertThat(output(1, "plan", "-replace=host.m[0]", "-replace=host.m[2]"))
                .contains("Resource is unreachable", "swarm.cluster");
    }

    @Test
    void a_new_name_for_the_only_manager_is_named_as_the_cause() throws IOException {
        writeTopology(TOPOLOGY.replace("count = 3", "name = \"first\"").replace("count.index", "0"));
        succeed("apply", "-auto-approve");

        edit("\"first\"", "\"main\"");

        assertThat(unwrappedOutput(8, "plan")).contains("To keep host.m, set name = \"first\" in its block");
    }

    @Test
    void replaces_the_only_manager_only_if_another_is_added() throws IOException {
        writeTopology(TOPOLOGY.replace("count = 3", "count = 1"));
        succeed("apply", "-auto-approve");
        String swarm = swarmId();
        String changed = TOPOLOGY.replace("[]", "[0]");

        writeTopology(changed.replace("count = 3", "count = 1"));
        assertThat(output(8, "plan"))
                .contains("Replacing the only manager would destroy the swarm", "Add another manager");

        writeTopology(changed.replace("count = 3", "count = 2"));
        succeed("apply", "-auto-approve");
        assertThat(swarmId()).isEqualTo(swarm);
        assertThat(images()).containsExactlyInAnyOrder("debian-13", "debian-12");
    }

    @Test
    void finds_the_only_manager_after_roles_were_swapped_manually() throws IOException {
        writeTopology(TOPOLOGY.replace("\"manager\"", "count.index == 1 ? \"manager\" : \"worker\""));
        succeed("apply", "-auto-approve");
        setRoleManually("m-2", "manager");
        setRoleManually("m-1", "worker");

        assertThat(output(0, "apply", "-auto-approve", "-parallelism=1"))
                .contains("Promote m-1", "Demote m-2")
                .doesNotContain("Join");

        assertThat(output(0, "plan", "-detailed-exitcode")).contains("No changes.");
    }

    /**
     * Returns the machine number of each host. Hosts are created concurrently, so their numbers are not predictable.
     */
    private Map<String, Integer> machineNumbers() {
        return world.machines().all().stream()
                .collect(Collectors.toMap(machine -> machine.tag().name(), SimulatedMachine::number));
    }

    private void setRoleManually(String host, String role) {
        FakeSwarm swarm = swarm();
        swarm.objects("nodes").stream()
                .filter(node -> node.at("/Description/Hostname").asString("").equals(host))
                .forEach(node -> swarm.byHand(
                        "nodes",
                        node.path("ID").asString(""),
                        entry -> entry.withObject("Spec").put("Role", role)));
    }

    private String readJournal() {
        try (Stream<Path> files = Files.list(directory.resolve(".skep/state"))) {
            StringBuilder text = new StringBuilder();
            for (Path file : files.filter(each -> each.getFileName().toString().startsWith("journal"))
                    .toList()) {
                text.append(Files.readString(file));
            }
            return text.toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<String> images() {
        return world.machines().all().stream().map(SimulatedMachine::image).toList();
    }

    /** Returns the ID of the live swarm with quorum, and asserts that there is exactly one. */
    private String swarmId() {
        List<String> liveSwarmIds = world.swarms().stream()
                .filter(swarm -> swarm.holds() && !swarm.over())
                .map(FakeSwarm::id)
                .toList();
        assertThat(liveSwarmIds).hasSize(1);
        return liveSwarmIds.getFirst();
    }
}
