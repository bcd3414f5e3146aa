package io.skep.cli.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.SimulatedSkep.Left;
import io.skep.drivers.simulated.SimulatedMachine;
import io.skep.plans.fake.FakePace;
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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Hosts of managers are made anew, and the swarm goes on. */
class ReplacedManagersTest {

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

    @TempDir
    private Path directory;

    private SimulatedWorld context = SimulatedWorld.inMemory(Path.of(""), new FakePace(), Fate.KIND);
    private SimulatedSkep skep = new SimulatedSkep(Path.of(""), new FakePace());

    private final AtomicInteger fewest = new AtomicInteger();

    private BooleanSupplier deaf = () -> false;

    /** Nothing goes wrong unless hosts are deaf, and it is noted how many managers there are after every act. */
    private final class Counting implements Fate {
        @Override
        public void before(String place, String act) throws RemoteException {
            if (deaf.getAsBoolean()) {
                throw new RemoteException(place + " does not listen", false);
            }
        }

        @Override
        public void after(String place, String act) {
            context.swarms().stream()
                    .mapToInt(swarm -> (int) swarm.objects("nodes").stream()
                            .filter(node ->
                                    node.path("Spec").path("Role").asString("").equals("manager"))
                            .count())
                    .forEach(managers -> fewest.accumulateAndGet(managers, Math::min));
        }
    }

    @BeforeEach
    void three_managers() throws IOException {
        context.close();
        FakePace pace = new FakePace();
        context = SimulatedWorld.inMemory(directory.resolve(".skep"), pace, new Counting());
        skep = new SimulatedSkep(directory, context, pace);
        Files.writeString(directory.resolve("main.hcl"), TOPOLOGY);
        typed(0, "apply", "-auto-approve");
    }

    @AfterEach
    void close() {
        context.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"[0]", "[2]", "[0, 1]", "[1, 2]", "[0, 1, 2]"})
    void the_swarm_outlives_managers_whose_hosts_are_made_anew(String changed) throws IOException {
        String swarm = swarm();
        Files.writeString(directory.resolve("main.hcl"), TOPOLOGY.replace("[]", changed));

        typed(0, "apply", "-auto-approve");

        assertThat(swarm()).isEqualTo(swarm);
        assertThat(context.machines().all()).hasSize(3);
        assertThat(images()).filteredOn("debian-13"::equals).hasSize(changed.split(",", -1).length);
        assertThat(typed(0, "status")).contains("Managers: 3 of 3 reachable; 1 more may fail");
        assertThat(typed(0, "plan", "-detailed-exitcode")).contains("No changes.");
    }

    @Test
    void a_replacement_that_failed_before_anything_was_removed_is_planned_again() throws IOException {
        Files.writeString(
                directory.resolve("main.hcl"),
                TOPOLOGY.replace(
                        "\"manager\"", "\"manager\"  listen_addr = count.index == 1 ? \"0.0.0.0:4444\" : null"));
        deaf = () -> journal().contains("Demote m-1");
        typed(6, "apply", "-auto-approve");
        deaf = () -> false;

        assertThat(typed(0, "plan")).contains("node.m[1] must be replaced");
    }

    @Test
    void the_only_manager_is_not_planned_to_join_anew() throws IOException {
        String alone = TOPOLOGY.replace("count = 3", "count = 1");
        Files.writeString(directory.resolve("main.hcl"), alone);
        typed(0, "apply", "-auto-approve");
        String moved = "\"manager\"  listen_addr = \"0.0.0.0:4444\"";

        Files.writeString(directory.resolve("main.hcl"), alone.replace("\"manager\"", moved));
        assertThat(typed(8, "plan")).contains("The only manager cannot join anew");

        Files.writeString(directory.resolve("main.hcl"), TOPOLOGY.replace("\"manager\"", moved));
        typed(0, "apply", "-auto-approve");
    }

    @Test
    void a_setting_of_the_swarm_may_change_in_the_same_plan() throws IOException {
        String swarm = swarm();
        Files.writeString(
                directory.resolve("main.hcl"),
                TOPOLOGY.replace("[]", "[0, 1, 2]").replace("swarm {}", "swarm { task_history_limit = 7 }"));

        fewest.set(3);
        typed(0, "apply", "-auto-approve");

        assertThat(swarm()).isEqualTo(swarm);
        assertThat(fewest).as("managers at any moment").hasValue(2);
        assertThat(typed(0, "plan", "-detailed-exitcode")).contains("No changes.");
    }

    @Test
    void one_may_be_made_anew_without_any_change() {
        String swarm = swarm();
        Map<String, Integer> before = numbers();

        typed(0, "apply", "-auto-approve", "-replace=host.m[2]");

        assertThat(swarm()).isEqualTo(swarm);
        Map<String, Integer> expected = new HashMap<>(before);
        expected.put("m-2", 4);
        assertThat(numbers()).isEqualTo(expected);
        assertThat(typed(0, "plan", "-detailed-exitcode")).contains("No changes.");
    }

    @Test
    void none_while_nobody_can_tell_how_the_swarm_is() {
        context.cut("m-0", Duration.ofHours(1));
        context.cut("m-2", Duration.ofHours(1));

        assertThat(typed(1, "plan", "-replace=host.m[0]", "-replace=host.m[2]"))
                .contains("Cannot be reached", "swarm.cluster");
    }

    @Test
    void a_lone_manager_only_once_there_is_another() throws IOException {
        Files.writeString(directory.resolve("main.hcl"), TOPOLOGY.replace("count = 3", "count = 1"));
        typed(0, "apply", "-auto-approve");
        String swarm = swarm();
        String changed = TOPOLOGY.replace("[]", "[0]");

        Files.writeString(directory.resolve("main.hcl"), changed.replace("count = 3", "count = 1"));
        assertThat(typed(8, "plan")).contains("The swarm would go with its manager", "another host");

        Files.writeString(directory.resolve("main.hcl"), changed.replace("count = 3", "count = 2"));
        typed(0, "apply", "-auto-approve");
        assertThat(swarm()).isEqualTo(swarm);
        assertThat(images()).containsExactlyInAnyOrder("debian-13", "debian-12");
    }

    @Test
    void the_only_manager_is_found_where_another_was_made_that_by_hand() throws IOException {
        Files.writeString(
                directory.resolve("main.hcl"),
                TOPOLOGY.replace("\"manager\"", "count.index == 1 ? \"manager\" : \"worker\""));
        typed(0, "apply", "-auto-approve");
        byHand("m-2", "manager");
        byHand("m-1", "worker");

        assertThat(typed(0, "apply", "-auto-approve", "-parallelism=1"))
                .contains("Promote m-1", "Demote m-2")
                .doesNotContain("Join");

        assertThat(typed(0, "plan", "-detailed-exitcode")).contains("No changes.");
    }

    /** The number of each machine by its host: hosts are made side by side, so any may be the first. */
    private Map<String, Integer> numbers() {
        return context.machines().all().stream()
                .collect(Collectors.toMap(machine -> machine.tag().name(), SimulatedMachine::number));
    }

    private void byHand(String host, String role) {
        FakeSwarm swarm = context.swarms().iterator().next();
        swarm.objects("nodes").stream()
                .filter(node -> node.at("/Description/Hostname").asString("").equals(host))
                .forEach(node -> swarm.byHand(
                        "nodes",
                        node.path("ID").asString(""),
                        entry -> entry.withObject("Spec").put("Role", role)));
    }

    private String journal() {
        try (Stream<Path> files = Files.list(directory.resolve(".skep/state"))) {
            StringBuilder all = new StringBuilder();
            for (Path file : files.filter(each -> each.getFileName().toString().startsWith("journal"))
                    .toList()) {
                all.append(Files.readString(file));
            }
            return all.toString();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private List<String> images() {
        return context.machines().all().stream().map(SimulatedMachine::image).toList();
    }

    /** The only swarm that holds. */
    private String swarm() {
        List<String> holding = context.swarms().stream()
                .filter(swarm -> swarm.holds() && !swarm.over())
                .map(FakeSwarm::id)
                .toList();
        assertThat(holding).hasSize(1);
        return holding.getFirst();
    }

    private String typed(int exit, String... words) {
        Left left = skep.type(words);
        assertThat(left.exit()).as(left.out() + left.err()).isEqualTo(exit);
        return left.out() + left.err();
    }
}
