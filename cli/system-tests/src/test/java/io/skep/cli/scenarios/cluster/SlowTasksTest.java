package io.skep.cli.scenarios.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.Operation;
import io.skep.cli.scenarios.harness.TopologyShape;
import io.skep.cli.scenarios.harness.TrialResult;
import io.skep.cli.simulation.SimulationHarness;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.fake.FakeEngine;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Guarantee 27. The simulated tasks need seven minutes to stop, which is more than any time limit of a drain, removal or rollout. */
@Tag("long")
class SlowTasksTest {
    private static final String SETTINGS = " :version=27.5 :grace=10m";
    private static final String ONE_NODE = "alpha=manager +web=1" + SETTINGS;
    private static final String TWO_NODES = "alpha=manager delta=worker +web=2" + SETTINGS;
    private static final String WAITING = "waiting for 1 task to stop: web";

    private final SimulationHarness harness = new SimulationHarness("slow-tasks");

    @AfterEach
    void close() {
        harness.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"drain delta", "stop delta -auto-approve", "restart delta -auto-approve"})
    void a_command_waits_and_names_the_time_that_is_left(String command) throws InterruptedException {
        apply(TWO_NODES);

        TrialResult result = succeed(Operation.command(command));

        assertNothingKilled();
        assertThat(messages()).contains(" on delta (10m of 10m left)", " on delta (9m");
        assertThat(gracePeriod(result)).isEqualTo("{\"seconds\":600,\"cut_short\":false}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                TWO_NODES + " :version=28.5",
                TWO_NODES + " :availability-delta=drain",
                TWO_NODES + " :image-delta=debian-13",
                "alpha=manager +web=2" + SETTINGS,
                "alpha=manager delta=worker" + SETTINGS
            })
    void an_apply_ends_with_no_task_still_stopping(String edited) throws InterruptedException {
        apply(TWO_NODES);

        apply(edited);

        assertNothingKilled();
        assertThat(messages()).contains("to stop: web.");
        assertThat(stoppingTasks()).isEmpty();
    }

    @Test
    void the_only_node_stops_its_slow_tasks_before_a_restart_and_runs_them_again() throws InterruptedException {
        apply(ONE_NODE);
        FakeEngine engine = harness.world().engine("alpha");

        apply(ONE_NODE + " :version=28.5");
        assertThat(engine.runningTasks()).hasSize(1);
        succeed(Operation.command("restart alpha -auto-approve"));

        assertNothingKilled();
        assertThat(engine.runningTasks()).hasSize(1);
    }

    @Test
    void a_release_says_that_the_old_task_runs_on_and_a_later_restart_waits_for_it() throws InterruptedException {
        apply(ONE_NODE);

        TrialResult release = apply(ONE_NODE + " :tag-web=2");
        assertThat(release.findings().toList()).asString().contains("1 old task still running");
        assertThat(stoppingTasks()).hasSize(1);
        succeed(Operation.command("restart alpha -auto-approve"));

        assertNothingKilled();
    }

    @Test
    void a_rollout_outlasts_an_old_task_that_holds_its_port() throws InterruptedException {
        apply(ONE_NODE + " :port-web=8080");

        apply(ONE_NODE + " :port-web=8080 :tag-web=2 :grace=1s");

        assertThat(messages()).contains(WAITING);
    }

    @Test
    void a_volume_moves_only_after_its_task_has_ended() throws InterruptedException, RemoteException {
        String shape = "alpha=manager delta=worker +web=1 :volume-web=data" + SETTINGS;
        apply(shape + " :holder-data=delta");

        apply(shape + " :holder-data=alpha");

        assertThat(messages()).contains(WAITING);
        assertThat(new EngineReader("delta", harness.world().engine("delta")).containers(/* all= */ false))
                .isEmpty();
    }

    @Test
    void the_impact_says_when_a_period_is_cut_short() throws InterruptedException {
        apply(TWO_NODES);
        String cutShort = "{\"seconds\":600,\"cut_short\":true}";

        assertThat(gracePeriod(succeed(Operation.command("stop -all -auto-approve"))))
                .isEqualTo(cutShort);
        succeed(Operation.command("start -all -auto-approve"));
        assertThat(gracePeriod(succeed(new Operation("destroy", "", 0, "")))).isEqualTo(cutShort);
    }

    @Test
    void the_default_period_adds_nothing_to_the_plan_or_the_progress() throws InterruptedException {
        apply("alpha=manager +web=1 :version=27.5");

        TrialResult result = succeed(Operation.command("restart alpha -auto-approve"));

        assertThat(gracePeriod(result)).isEmpty();
        assertThat(messages()).doesNotContain("grace", "to stop:");
    }

    private TrialResult apply(String shape) throws InterruptedException {
        return succeed(Operation.apply(TopologyShape.parse(shape)));
    }

    private TrialResult succeed(Operation operation) throws InterruptedException {
        TrialResult result = harness.perform(operation);
        assertThat(result.isComplete()).as(messages()).isTrue();
        return result;
    }

    private void assertNothingKilled() {
        assertThat(harness.world().shutdowns().pollKilled()).isEmpty();
    }

    private List<SwarmTask> stoppingTasks() {
        return harness.world().swarms().stream()
                .flatMap(swarm -> swarm.objects("tasks").stream())
                .map(SwarmTask::new)
                .filter(SwarmTask::isStoppingSlowly)
                .toList();
    }

    private static String gracePeriod(TrialResult result) {
        return result.impact().orElseThrow().at("/services/0/grace_period").toString();
    }

    private String messages() {
        return String.join("\n", harness.messages());
    }
}
