package io.skep.cli.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.DisruptionWatch;
import io.skep.cli.simulated.Operation;
import io.skep.cli.simulated.Shape;
import io.skep.cli.simulated.promises.HonestHealth;
import io.skep.cli.simulated.promises.Promise;
import io.skep.cli.simulation.Trial.Ending;
import io.skep.drivers.HostTag;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineJson;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that the invariants of the random runs can fail. Each test violates an invariant on purpose and expects the
 * violation to be detected.
 */
class BrokenPromisesTest {

    private static final Operation APPLY =
            Operation.apply(Shape.of("alpha=manager bravo=manager charlie=manager delta=worker :version=28.5"));

    private final Trial trial = new Trial("broken");
    private final List<Promise> promises = Promise.all();
    private Ending well;

    @BeforeEach
    void create_a_swarm_that_satisfies_every_invariant() throws InterruptedException {
        well = trial.perform(APPLY).asGoal();
        assertThat(broken(well)).isEmpty();
    }

    @AfterEach
    void close() {
        trial.close();
    }

    private List<String> broken(Ending ending) throws InterruptedException {
        List<String> names = new ArrayList<>();
        for (Promise promise : promises) {
            promise.broken(trial, ending).ifPresent(_ -> names.add(promise.name()));
        }
        return names;
    }

    private Ending ended(Optional<State> before, Optional<Plan> plan, List<String> begun, Duration took) {
        return new Ending(
                APPLY, well.shape(), before, plan, List.of(), well.outcome(), Optional.empty(), begun, took, false);
    }

    @Test
    void detects_an_apply_that_fails_after_a_drain_without_any_fault() throws InterruptedException {
        Ending failed = new Ending(
                APPLY,
                well.shape(),
                well.before(),
                well.plan(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                List.of("node.delta/2-MakeWay"),
                Duration.ZERO,
                false);
        assertThat(broken(failed)).contains("RefusedEarly");
    }

    @Test
    void detects_a_serial_that_decreased() throws InterruptedException {
        State now = trial.store().load().orElseThrow();
        State later = new State(now.lineage(), now.serial() + 1, now.topology(), now.resources(), now.outputs());

        assertThat(broken(ended(Optional.of(later), well.plan(), List.of(), Duration.ZERO)))
                .containsExactly("StateIntact", "SingleWriter");
    }

    @Test
    void detects_an_owned_machine_that_is_not_in_the_state() throws Exception {
        HostTag lost = new HostTag(Trial.OURS, Address.of("host", "lost"), "lost");
        trial.world().machines().create(lost, "debian-12", "", Duration.ZERO, "");

        assertThat(broken(well)).contains("NothingLeaks");
    }

    @Test
    void detects_a_deleted_foreign_machine() throws InterruptedException {
        trial.world().vanish(Trial.FOREIGN);

        assertThat(broken(well)).containsExactly("ForeignUntouched");
    }

    @Test
    void detects_a_lost_quorum_and_a_failure_to_converge() throws InterruptedException {
        trial.world().vanish("alpha");
        trial.world().vanish("bravo");

        assertThat(broken(trial.perform(APPLY).asGoal())).contains("QuorumHeld", "GoalReached");
    }

    @Test
    void detects_a_next_plan_that_is_not_empty() throws InterruptedException {
        trial.world().vanish("delta");

        assertThat(broken(well)).contains("NothingMoreToDo");
    }

    @Test
    void detects_an_unlock_key_in_a_message() throws InterruptedException {
        trial.said().add("unlock it with SWMKEY-1-abc");

        assertThat(broken(well)).containsExactly("NoSecretsExposed");
    }

    @Test
    void detects_an_unplanned_step() throws InterruptedException {
        assertThat(broken(ended(well.before(), well.plan(), List.of("host.other/1-RemoveHost"), Duration.ZERO)))
                .containsExactly("OnlyPlannedSteps");
    }

    @Test
    void detects_a_second_apply_that_gets_past_the_lock() throws InterruptedException {
        String more = APPLY.what() + " echo=worker";
        trial.perform(new Operation("save", more, 0, ""));
        trial.store().breakLocks();

        assertThat(broken(trial.perform(Operation.apply(Shape.of(more))))).contains("SingleWriter");
        assertThat(trial.misdeeds().getFirst()).contains("a second apply started");
    }

    @Test
    void detects_the_deletion_of_a_configured_resource() throws InterruptedException {
        Plan plan = well.plan().orElseThrow();
        Change removal = new Change.Delete(plan.desired().firstKey(), Entries.NONE, "");
        Plan wrong = new Plan(
                plan.topology(),
                "",
                plan.lineage(),
                plan.serial(),
                plan.desired(),
                List.of(),
                List.of(removal),
                List.of(),
                new TreeMap<>(),
                plan.outputs(),
                plan.sources(),
                plan.variables(),
                List.of());

        assertThat(broken(ended(well.before(), Optional.of(wrong), List.of(), Duration.ZERO)))
                .containsExactly("NoUnintendedDestroy");
    }

    @Test
    void detects_a_node_without_an_engine() throws InterruptedException {
        trial.world()
                .swarms()
                .forEach(swarm -> swarm.makeByHand("nodes", EngineJson.object().put("Role", "worker")));

        assertThat(broken(well)).contains("NodesUnique");
    }

    @Test
    void detects_more_nodes_out_of_service_than_the_batch_allows() throws InterruptedException {
        Shape shape = Shape.of(APPLY.what() + " echo=worker foxtrot=worker");
        trial.perform(Operation.apply(shape));
        DisruptionWatch watch = new DisruptionWatch(trial.world());
        watch.begin(Optional.of(shape));

        trial.perform(new Operation("drain", "echo", 0, ""));
        assertThat(watch.check()).isEmpty();
        trial.perform(new Operation("drain", "foxtrot", 0, ""));

        assertThat(watch.check()).get().asString().contains("[echo, foxtrot] with batch = 1");
    }

    /** The reports come from a healthy twin of the cluster, as if status and doctor were blind to the fault. */
    @ParameterizedTest
    @ValueSource(strings = {"vanish", "crash", "flush"})
    void detects_a_broken_cluster_that_is_reported_as_healthy(String fault) throws InterruptedException {
        try (Trial healthy = new Trial("healthy-twin")) {
            healthy.perform(APPLY);
            assertThat(HonestHealth.unreported(trial.world(), healthy)).isEmpty();

            Ending disturbed = trial.perform(new Operation(fault, "delta", 0, ""));

            assertThat(HonestHealth.unreported(trial.world(), healthy))
                    .get()
                    .asString()
                    .startsWith("delta is broken; doctor reports []");
            assertThat(new HonestHealth().broken(trial, disturbed)).isEmpty();
        }
    }

    @Test
    void detects_a_run_that_exceeds_the_time_limit() throws InterruptedException {
        assertThat(broken(ended(well.before(), well.plan(), List.of(), Duration.ofDays(1))))
                .containsExactly("EndsInTime");
    }
}
