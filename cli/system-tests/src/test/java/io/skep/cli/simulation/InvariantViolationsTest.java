package io.skep.cli.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.DisruptionMonitor;
import io.skep.cli.scenarios.harness.Operation;
import io.skep.cli.scenarios.harness.TopologyShape;
import io.skep.cli.scenarios.harness.TrialResult;
import io.skep.cli.scenarios.invariants.AccurateHealthReports;
import io.skep.cli.scenarios.invariants.Invariant;
import io.skep.cli.scenarios.invariants.LossesGoLast;
import io.skep.cli.scenarios.invariants.ProtectionHolds;
import io.skep.cli.scenarios.invariants.VolumesComplete;
import io.skep.drivers.HostTag;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanMetadata;
import io.skep.plans.core.plan.graph.PlannedStep;
import io.skep.plans.core.runtime.Event;
import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.volume.copy.SimulatedVolumes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that the invariants of the random runs can fail. Each test violates an invariant on purpose and expects the
 * violation to be detected.
 */
@Tag("long")
class InvariantViolationsTest {

    private static final Operation APPLY = Operation.apply(
            TopologyShape.parse("alpha=manager bravo=manager charlie=manager delta=worker :version=28.5"));

    private static final String DATA = SimulatedVolumes.dataFile("data");

    private final SimulationHarness harness = new SimulationHarness("broken");
    private final List<Invariant> invariants = Invariant.all();
    private TrialResult successfulRun;

    @BeforeEach
    void create_a_swarm_that_satisfies_every_invariant() throws InterruptedException {
        successfulRun = harness.perform(APPLY).requiringConvergence();
        assertThat(violatedInvariants(successfulRun)).isEmpty();
    }

    @AfterEach
    void close() {
        harness.close();
    }

    private List<String> violatedInvariants(TrialResult result) throws InterruptedException {
        List<String> names = new ArrayList<>();
        for (Invariant invariant : invariants) {
            invariant.findViolation(harness, result).ifPresent(_ -> names.add(invariant.name()));
        }
        return names;
    }

    private TrialResult runResult(
            Optional<State> priorState, Optional<Plan> plan, List<String> startedSteps, Duration duration) {
        return new TrialResult(
                APPLY,
                successfulRun.shape(),
                priorState,
                plan,
                List.of(),
                successfulRun.applyResult(),
                Optional.empty(),
                startedSteps,
                duration,
                false,
                Optional.empty());
    }

    @Test
    void detects_a_moved_task_that_the_impact_does_not_name() throws InterruptedException {
        String shape = APPLY.argument() + " +db=1 :volume-db=data :where-db=node.labels.tier==a";
        assertThat(violatedInvariants(harness.perform(Operation.apply(TopologyShape.parse(shape + " :tier-delta=a")))))
                .isEmpty();
        harness.perform(Operation.apply(TopologyShape.parse(shape + " :tier-bravo=a")));
        // The first plan stands in for one that foresees nothing.
        assertThat(violatedInvariants(successfulRun)).contains("ImpactIsUpperBound");
    }

    @Test
    void detects_a_task_that_an_engine_restart_kills_within_its_grace_period() throws InterruptedException {
        TopologyShape shape = TopologyShape.parse(APPLY.argument() + " +every=global :grace=10m");
        TrialResult run = harness.perform(Operation.apply(shape));
        assertThat(violatedInvariants(run)).isEmpty();

        harness.world().engine("delta").restart();

        assertThat(violatedInvariants(run)).contains("GracePeriodsKept");
    }

    private void declareVolumeOnDelta() throws InterruptedException {
        Operation declare =
                Operation.apply(TopologyShape.parse(APPLY.argument() + " +db=1 :volume-db=data :holder-data=delta"));
        assertThat(violatedInvariants(harness.perform(declare))).isEmpty();
        assertThat(harness.world().file("delta", DATA).orElseThrow()).startsWith("1\n2\n");
    }

    @Test
    void detects_a_declared_volume_without_a_complete_copy() throws InterruptedException {
        declareVolumeOnDelta();

        harness.world().write("delta", DATA, "1\n");

        assertThat(violatedInvariants(harness.perform(new Operation("repair", "", 0, ""))))
                .containsExactly("VolumesComplete");
        assertThat(harness.volumes().violation()).get().asString().startsWith("no host has every write to data");
    }

    @ParameterizedTest
    @ValueSource(strings = {"an empty", "a partial"})
    void detects_a_task_on_an_incomplete_copy(String copy) throws InterruptedException {
        declareVolumeOnDelta();

        harness.world().write("bravo", DATA, harness.world().file("delta", DATA).orElseThrow());
        harness.world().write("delta", DATA, copy.equals("an empty") ? "" : "1\n");

        assertThat(violatedInvariants(harness.perform(new Operation("repair", "", 0, ""))))
                .containsExactly("VolumesComplete");
        assertThat(harness.volumes().violation()).get().asString().startsWith("a task on delta runs on " + copy);
    }

    @Test
    void detects_an_empty_volume_in_place_of_a_lost_one_without_consent() throws InterruptedException {
        declareVolumeOnDelta();
        assertThat(violatedInvariants(harness.perform(new Operation("vanish", "delta", 0, ""))))
                .isEmpty();

        String bravo = harness.world().engine("bravo").member().nodeId();
        harness.world()
                .swarms()
                .forEach(swarm -> swarm.byHand(
                        "nodes",
                        bravo,
                        node -> node.withObject("/Spec/Labels").put(LocalVolumeSpec.gate("data"), "true")));

        assertThat(new VolumesComplete().findViolation(harness, successfulRun))
                .get()
                .asString()
                .startsWith("a task on bravo runs on an empty");
    }

    @Test
    void detects_an_apply_that_fails_after_a_drain_without_any_fault() throws InterruptedException {
        TrialResult failed = new TrialResult(
                APPLY,
                successfulRun.shape(),
                successfulRun.priorState(),
                successfulRun.plan(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                List.of("node.delta/2-MakeWay"),
                Duration.ZERO,
                false,
                Optional.empty());
        assertThat(violatedInvariants(failed)).contains("RefusedEarly");
    }

    @Test
    void detects_a_machine_that_is_deleted_after_a_step_has_failed() {
        PlannedStep first = successfulRun.plan().orElseThrow().steps().getFirst();
        harness.losses().onEvent(new Event.StepFailed("earlier", first.step(), "no", Duration.ZERO), harness);

        assertThat(violationAfterDeletingDeltaIn(first)).contains("machine delta#", "after the failure of [earlier]");
    }

    @Test
    void detects_a_machine_that_is_deleted_before_a_create_that_does_not_wait_for_it() {
        PlannedStep last = successfulRun.plan().orElseThrow().steps().getLast();
        harness.losses().startProcess();

        assertThat(violationAfterDeletingDeltaIn(last)).contains("machine delta#", "none of which waits for it");
    }

    private String violationAfterDeletingDeltaIn(PlannedStep step) {
        harness.losses().onEvent(new Event.StepStarted(step.id(), step.step()), harness);
        harness.world().vanish("delta");
        harness.losses().endStep(harness);
        return new LossesGoLast().findViolation(harness, successfulRun).orElseThrow();
    }

    @Test
    void detects_a_serial_that_decreased() throws InterruptedException {
        State current = harness.store().load().orElseThrow();
        State later = new State(
                current.lineage(), current.serial() + 1, current.topology(), current.resources(), current.outputs());

        assertThat(violatedInvariants(runResult(Optional.of(later), successfulRun.plan(), List.of(), Duration.ZERO)))
                .containsExactly("StateIntact", "SingleWriter");
    }

    @Test
    void detects_an_owned_machine_that_is_not_in_the_state() throws Exception {
        HostTag untracked = new HostTag(SimulationHarness.OWNER, Address.of("host", "lost"), "lost");
        harness.world().machines().create(untracked, "debian-12", "", Duration.ZERO, "");

        assertThat(violatedInvariants(successfulRun)).contains("NothingLeaks");
    }

    @Test
    void detects_a_deleted_foreign_machine() throws InterruptedException {
        harness.world().vanish(SimulationHarness.FOREIGN_HOST);

        assertThat(violatedInvariants(successfulRun)).containsExactly("ForeignUntouched");
    }

    @Test
    void detects_a_lost_quorum_and_a_failure_to_converge() throws InterruptedException {
        harness.world().vanish("alpha");
        harness.world().vanish("bravo");

        assertThat(violatedInvariants(harness.perform(APPLY).requiringConvergence()))
                .contains("QuorumHeld", "GoalReached");
    }

    @Test
    void detects_a_next_plan_that_is_not_empty() throws InterruptedException {
        harness.world().vanish("delta");

        assertThat(violatedInvariants(successfulRun)).contains("NothingMoreToDo");
    }

    @Test
    void detects_an_unlock_key_in_a_message() throws InterruptedException {
        harness.messages().add("unlock it with SWMKEY-1-abc");

        assertThat(violatedInvariants(successfulRun)).containsExactly("NoSecretsExposed");
    }

    @Test
    void detects_an_unplanned_step() throws InterruptedException {
        assertThat(violatedInvariants(runResult(
                        successfulRun.priorState(),
                        successfulRun.plan(),
                        List.of("host.other/1-RemoveHost"),
                        Duration.ZERO)))
                .containsExactly("OnlyPlannedSteps");
    }

    @Test
    void detects_a_second_apply_that_gets_past_the_lock() throws InterruptedException {
        String largerShape = APPLY.argument() + " echo=worker";
        harness.perform(new Operation("save", largerShape, 0, ""));
        harness.store().breakLocks();

        assertThat(violatedInvariants(harness.perform(Operation.apply(TopologyShape.parse(largerShape)))))
                .contains("SingleWriter");
        assertThat(harness.violations().getFirst()).contains("a second apply started");
    }

    @Test
    void detects_the_deletion_of_a_configured_resource() throws InterruptedException {
        Plan plan = successfulRun.plan().orElseThrow();
        Change removal = new Change.Delete(plan.desired().firstKey(), Entries.NONE, "");
        Plan destructivePlan = new Plan(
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
                List.of(),
                List.of(),
                PlanMetadata.NONE);

        assertThat(violatedInvariants(
                        runResult(successfulRun.priorState(), Optional.of(destructivePlan), List.of(), Duration.ZERO)))
                .containsExactly("NoUnintendedDestroy");
    }

    @Test
    void detects_a_node_without_an_engine() throws InterruptedException {
        harness.world()
                .swarms()
                .forEach(swarm -> swarm.makeByHand("nodes", EngineJson.object().put("Role", "worker")));

        assertThat(violatedInvariants(successfulRun)).contains("NodesUnique");
    }

    @Test
    void detects_more_nodes_out_of_service_than_the_batch_allows() throws InterruptedException {
        TopologyShape shape = TopologyShape.parse(APPLY.argument() + " echo=worker foxtrot=worker");
        harness.perform(Operation.apply(shape));
        DisruptionMonitor watch = new DisruptionMonitor(harness.world());
        watch.startProcess(Optional.of(shape));

        harness.perform(Operation.command("drain echo"));
        assertThat(watch.check()).isEmpty();
        harness.perform(Operation.command("drain foxtrot"));

        assertThat(watch.check()).get().asString().contains("[echo, foxtrot] are now out of service with batch = 1");
    }

    /** The reports come from a healthy twin of the cluster, as if status and doctor were blind to the fault. */
    @ParameterizedTest
    @ValueSource(strings = {"vanish", "crash", "flush"})
    void detects_a_broken_cluster_that_is_reported_as_healthy(String fault) throws InterruptedException {
        try (SimulationHarness healthy = new SimulationHarness("healthy-twin")) {
            healthy.perform(APPLY);
            assertThat(AccurateHealthReports.findUnreportedHost(harness.world(), healthy))
                    .isEmpty();

            TrialResult disturbed = harness.perform(new Operation(fault, "delta", 0, ""));

            assertThat(AccurateHealthReports.findUnreportedHost(harness.world(), healthy))
                    .get()
                    .asString()
                    .startsWith("delta is broken, but the problems are []");
            assertThat(new AccurateHealthReports().findViolation(harness, disturbed))
                    .isEmpty();
        }
    }

    /** The run is judged as if it had had another topology or other options. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            :kept=object :instances=1 :guard=false  | :guard=true              | the protected
            :kept=host :instances=1 :guard=false    | :guard=true              | the protected
            :kept=volume :instances=1 :guard=false  | :guard=true              | the protected
            :kept=service :instances=1 :guard=false | :guard=true              | the protected
            :kept=network :instances=1 :guard=false | :guard=true              | the protected
            :chain=2                                | :target=fake_object.base | -target=
            :page=2                                 | :page=1                  | fake_object.page was destroyed
            """)
    void detects_a_loss_that_protection_targets_or_an_undone_edit_rule_out(String edit, String claim, String expected)
            throws InterruptedException {
        ProtectionHolds invariant = new ProtectionHolds();
        String first =
                APPLY.argument() + " :chain=1 :page=1 " + (edit.startsWith(":kept") ? edit + " :instances=2" : "");
        assertThat(invariant.findViolation(harness, harness.perform(Operation.apply(TopologyShape.parse(first)))))
                .isEmpty();
        TrialResult run = harness.perform(Operation.apply(TopologyShape.parse(first + " " + edit)));
        TrialResult claimed = new TrialResult(
                run.operation(),
                Optional.of(TopologyShape.parse(first + " " + edit + " " + claim)),
                run.priorState(),
                run.plan(),
                List.of(),
                run.applyResult(),
                run.failure(),
                run.startedSteps(),
                run.duration(),
                false,
                Optional.empty());

        assertThat(invariant.findViolation(harness, claimed)).get().asString().startsWith(expected);
    }

    @Test
    void detects_a_run_that_exceeds_the_time_limit() throws InterruptedException {
        assertThat(violatedInvariants(
                        runResult(successfulRun.priorState(), successfulRun.plan(), List.of(), Duration.ofDays(1))))
                .containsExactly("EndsInTime");
    }
}
