package io.skep.swarm.service.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.service.rollout.RolloutMonitor.RolloutStatus;
import io.skep.swarm.service.writer.WriterUpdate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class RolloutMonitorTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private final List<String> messages = new ArrayList<>();

    @Test
    void converges_after_tasks_run_for_the_stability_period() {
        RolloutMonitor monitor = monitor(Set.of());
        assertThat(monitor.evaluate(snapshot(1, runningTask("t1", 1)), START))
                .isEqualTo(new RolloutStatus.InProgress());
        assertThat(monitor.evaluate(snapshot(1, runningTask("t1", 1)), START.plusSeconds(4)))
                .isEqualTo(new RolloutStatus.InProgress());
        assertThat(monitor.evaluate(snapshot(1, runningTask("t1", 1)), START.plusSeconds(5)))
                .isEqualTo(new RolloutStatus.Converged());
    }

    @Test
    void restarts_the_stability_period_when_a_task_is_replaced() {
        RolloutMonitor monitor = monitor(Set.of());
        monitor.evaluate(snapshot(1, runningTask("t1", 1)), START);
        assertThat(monitor.evaluate(snapshot(1, runningTask("t2", 1)), START.plusSeconds(6)))
                .isEqualTo(new RolloutStatus.InProgress());
        assertThat(monitor.evaluate(snapshot(1, runningTask("t2", 1)), START.plusSeconds(11)))
                .isEqualTo(new RolloutStatus.Converged());
    }

    @Test
    void converges_immediately_when_the_engine_completed_the_update() {
        assertThat(monitor(Set.of()).evaluate(updateSnapshot("completed", runningTask("t1", 1)), START))
                .isEqualTo(new RolloutStatus.Converged());
    }

    @Test
    void does_not_converge_while_an_update_is_in_progress() {
        RolloutMonitor monitor = monitor(Set.of());
        monitor.evaluate(updateSnapshot("updating", runningTask("t1", 1)), START);
        assertThat(monitor.evaluate(updateSnapshot("updating", runningTask("t1", 1)), START.plusSeconds(20)))
                .isEqualTo(new RolloutStatus.InProgress());
    }

    @Test
    void the_delay_and_the_watch_of_an_update_do_not_count_against_wait() {
        SwarmService service = WriterUpdate.withSpec(
                EngineJson.parse("{\"UpdateConfig\": {\"Delay\": 600000000000, \"Monitor\": 5000000000}}"));
        assertThat(service.rolloutWatch()).isEqualTo(Duration.ofSeconds(601));
        Duration idle = service.rolloutDelay().plus(service.rolloutWatch());
        RolloutSnapshot watched =
                new RolloutSnapshot(1, List.of(runningTask("t1", 1)), 0, List.of(), "updating", "", idle, Map.of());
        RolloutMonitor monitor = monitor(Set.of());
        monitor.evaluate(watched, START);

        assertThat(monitor.evaluate(watched, START.plus(idle))).isEqualTo(new RolloutStatus.InProgress());
        assertThat(monitor.evaluate(watched, START.plus(idle).plusSeconds(600)))
                .isInstanceOf(RolloutStatus.Failed.class);
    }

    @Test
    void nor_does_the_start_period_of_the_service_or_of_its_image() {
        SwarmTask starting = task("t1", 1, "starting", "");
        ((ObjectNode) starting.json())
                .withObject("/Spec/ContainerSpec/Healthcheck")
                .put("StartPeriod", Duration.ofHours(1).toNanos());
        RolloutSnapshot snapshot = updateSnapshot("updating", starting);
        RolloutMonitor monitor = monitor(Set.of());
        monitor.evaluate(snapshot, START);
        assertThat(monitor.evaluate(snapshot, START.plusSeconds(3600))).isEqualTo(new RolloutStatus.InProgress());
        assertThat(monitor.evaluate(snapshot, START.plusSeconds(7200))).isInstanceOf(RolloutStatus.Failed.class);

        assertThat(monitor.allowTimeToHealthy(Duration.ofHours(2))).isTrue();

        assertThat(monitor.evaluate(snapshot, START.plusSeconds(7200))).isEqualTo(new RolloutStatus.InProgress());
    }

    @Test
    void fails_with_the_task_errors_when_an_update_is_paused_or_rolled_back() {
        Map<String, String> outcomes =
                Map.of("paused", "paused", "rollback_completed", "rolled-back", "rollback_paused", "paused");
        outcomes.forEach((updateState, outcome) -> {
            RolloutMonitor monitor = monitor(Set.of());
            monitor.evaluate(updateSnapshot("updating", failedTask("t1", 1, "task: non-zero exit (1)")), START);
            assertThat(monitor.evaluate(updateSnapshot(updateState), START.plusSeconds(1)))
                    .isEqualTo(new RolloutStatus.Failed(
                            "Service web did not converge because the update ended in state " + updateState
                                    + " (said so): 0 of 1 tasks are running."
                                    + " web.1 on charlie: failed: task: non-zero exit (1)",
                            outcome));
        });
    }

    @Test
    void gives_the_previous_release_one_attempt_before_it_reports_a_rollback() {
        SwarmTask assigned = task("t2", 1, "assigned", "running", "");
        RolloutMonitor recovers = monitor(Set.of());
        assertThat(recovers.evaluate(updateSnapshot("rollback_completed", assigned), START))
                .isEqualTo(new RolloutStatus.InProgress());
        assertThat(recovers.evaluate(updateSnapshot("rollback_completed", runningTask("t2", 1)), START.plusSeconds(3)))
                .isInstanceOfSatisfying(
                        RolloutStatus.Failed.class,
                        failed -> assertThat(failed.reason()).contains("1 of 1 tasks are running"));

        RolloutMonitor failsToo = monitor(Set.of());
        failsToo.evaluate(updateSnapshot("rollback_completed", assigned), START);
        RolloutSnapshot retrying = updateSnapshot(
                "rollback_completed", failedTask("t2", 1, "oops"), task("t3", 1, "assigned", "running", ""));
        assertThat(failsToo.evaluate(retrying, START.plusSeconds(3))).isInstanceOf(RolloutStatus.Failed.class);
    }

    @Test
    void converges_when_the_tasks_of_a_paused_update_stay_running() {
        RolloutMonitor monitor = monitor(Set.of());
        assertThat(monitor.evaluate(updateSnapshot("paused", runningTask("t1", 1)), START))
                .isEqualTo(new RolloutStatus.InProgress());
        assertThat(monitor.evaluate(updateSnapshot("paused", runningTask("t1", 1)), START.plusSeconds(5)))
                .isEqualTo(new RolloutStatus.Converged());
    }

    @Test
    void fails_after_three_identical_failures_in_one_slot() {
        RolloutMonitor monitor = monitor(Set.of());
        for (int attempt = 1; attempt <= 2; attempt++) {
            assertThat(monitor.evaluate(
                            snapshot(1, failedTask("t" + attempt, 1, "oops 0123456789ab" + attempt)), START))
                    .isEqualTo(new RolloutStatus.InProgress());
        }
        assertThat(monitor.evaluate(snapshot(1, failedTask("t3", 1, "oops 0123456789ab3")), START))
                .isInstanceOfSatisfying(
                        RolloutStatus.Failed.class,
                        failed -> assertThat(failed.reason())
                                .contains("web.1 on charlie: failed: oops 0123456789ab3 (3 times)"));
    }

    @Test
    void tolerates_one_failure_in_each_of_three_slots() {
        RolloutMonitor monitor = monitor(Set.of());
        assertThat(monitor.evaluate(
                        snapshot(
                                3,
                                failedTask("t1", 1, "no net"),
                                failedTask("t2", 2, "no net"),
                                failedTask("t3", 3, "no net")),
                        START))
                .isEqualTo(new RolloutStatus.InProgress());
    }

    @Test
    void ignores_tasks_that_failed_before_the_rollout() {
        RolloutMonitor monitor = monitor(Set.of("t1", "t2", "t3"));
        assertThat(monitor.evaluate(
                        snapshot(1, failedTask("t1", 1, "x"), failedTask("t2", 1, "x"), failedTask("t3", 1, "x")),
                        START))
                .isEqualTo(new RolloutStatus.InProgress());
        assertThat(messages).isEmpty();
    }

    @Test
    void times_out_without_progress_and_resets_the_timeout_on_progress() {
        RolloutMonitor monitor = monitor(Set.of());
        monitor.evaluate(snapshot(2, task("t1", 1, "preparing", "")), START);
        monitor.evaluate(snapshot(2, runningTask("t1", 1), task("t2", 2, "preparing", "")), START.plusSeconds(50));
        assertThat(monitor.evaluate(
                        snapshot(2, runningTask("t1", 1), task("t2", 2, "preparing", "")), START.plusSeconds(100)))
                .isEqualTo(new RolloutStatus.InProgress());
        assertThat(monitor.evaluate(
                        snapshot(2, runningTask("t1", 1), task("t2", 2, "preparing", "")), START.plusSeconds(111)))
                .isEqualTo(new RolloutStatus.Failed(
                        "Service web did not converge because it made no progress for 1m: 1 of 2 tasks are running."
                                + " web.2 on charlie: preparing",
                        "not-converged"));
    }

    @Test
    void names_a_task_that_its_node_never_takes_up_before_the_tasks_that_failed() {
        RolloutMonitor monitor = monitor(Set.of());
        SwarmTask rejected = task("t1", 1, "rejected", "shutdown", "no space left");
        monitor.evaluate(snapshot(1, rejected, task("t2", 1, "assigned", "")), START);
        assertThat(monitor.hasStalledTask()).isFalse();
        assertThat(monitor.evaluate(snapshot(1, rejected, task("t2", 1, "accepted", "")), START.plusSeconds(61)))
                .isEqualTo(new RolloutStatus.Failed(
                        "Service web did not converge because it made no progress for 1m: 0 of 1 tasks are running."
                                + " web.1 on charlie: accepted; web.1 on charlie: rejected: no space left",
                        "not-converged"));
        assertThat(monitor.hasStalledTask()).isTrue();
    }

    @Test
    void a_task_that_is_new_or_pulls_its_image_or_is_not_yet_wanted_has_not_stalled() {
        RolloutMonitor monitor = monitor(Set.of());
        SwarmTask delayed = task("t3", 3, "assigned", "ready", "");
        monitor.evaluate(snapshot(3, task("t1", 1, "assigned", ""), delayed), START);
        monitor.evaluate(
                snapshot(3, task("t1", 1, "preparing", ""), task("t2", 2, "assigned", ""), delayed),
                START.plusSeconds(61));
        assertThat(monitor.hasStalledTask()).isFalse();
    }

    @Test
    void eventually_fails_when_tasks_never_stay_running() {
        RolloutMonitor monitor = monitor(Set.of());
        monitor.evaluate(snapshot(1, runningTask("t0", 1)), START);
        assertThat(monitor.evaluate(snapshot(1, runningTask("t1", 1)), START.plusSeconds(64)))
                .isEqualTo(new RolloutStatus.InProgress());
        assertThat(monitor.evaluate(snapshot(1, runningTask("t2", 1)), START.plusSeconds(66)))
                .isEqualTo(new RolloutStatus.Failed(
                        "Service web did not converge because its tasks do not stay running for 5s:"
                                + " 1 of 1 tasks are running",
                        "not-converged"));
    }

    @Test
    void fails_when_a_task_crashes_three_times_between_snapshots() {
        RolloutMonitor monitor = monitor(Set.of());
        assertThat(monitor.evaluate(
                        snapshot(
                                1,
                                failedTask("t1", 1, "x"),
                                failedTask("t2", 1, "x"),
                                failedTask("t3", 1, "x"),
                                runningTask("t4", 1)),
                        START))
                .isInstanceOf(RolloutStatus.Failed.class);
    }

    @Test
    void reports_each_task_state_once() {
        RolloutMonitor monitor = monitor(Set.of());
        monitor.evaluate(snapshot(1, task("t1", 1, "preparing", "")), START);
        monitor.evaluate(snapshot(1, runningTask("t1", 1)), START);
        monitor.evaluate(snapshot(1, runningTask("t1", 1)), START);
        assertThat(messages).containsExactly("web.1 on charlie running");
    }

    @Test
    void counts_a_completed_task_that_is_not_restarted() {
        Entries spec = Entries.NONE.with("restart", Entries.NONE.with("condition", Values.text("none")));
        RolloutMonitor monitor = new RolloutMonitor("web", spec, Set.of(), START, messages::add);
        RolloutSnapshot completed = snapshot(1, task("t1", 1, "complete", ""));
        monitor.evaluate(completed, START);
        assertThat(monitor.evaluate(completed, START.plusSeconds(5))).isEqualTo(new RolloutStatus.Converged());
    }

    @Test
    void extends_the_scheduling_timeout_by_the_stop_grace_period() {
        RolloutMonitor monitor = new RolloutMonitor(
                "web", Entries.NONE.with("stop_grace_period", Values.text("2m")), Set.of(), START, messages::add);
        RolloutSnapshot waiting = updateSnapshot(
                "updating", task("t1", 1, "pending", "no suitable node (host-mode port already in use)"));

        monitor.evaluate(waiting, START);

        assertThat(monitor.evaluate(waiting, START.plusSeconds(130))).isInstanceOf(RolloutStatus.InProgress.class);
        assertThat(monitor.evaluate(waiting, START.plusSeconds(160))).isInstanceOf(RolloutStatus.Failed.class);
    }

    @Test
    void a_crash_is_reported_even_if_the_update_completes() {
        RolloutMonitor monitor = monitor(Set.of("old"));
        monitor.evaluate(updateSnapshot("updating", failedTask("old", 1, "an earlier failure")), START);
        assertThat(monitor.crashWarning()).isEmpty();
        assertThat(monitor.evaluate(
                        updateSnapshot(
                                "completed", failedTask("t1", 1, "task: non-zero exit (3)"), runningTask("t2", 1)),
                        START))
                .isEqualTo(new RolloutStatus.Converged());
        assertThat(monitor.crashWarning().orElseThrow())
                .contains("1 new task failed", "non-zero exit (3)", "skep logs web");
    }

    @Test
    void a_rollback_is_explained_by_the_tasks_of_the_new_release() {
        RolloutMonitor monitor = monitor(Set.of());
        monitor.evaluate(updateSnapshot("updating", failedTask("new", 1, "No such image")), START);

        RolloutStatus status = monitor.evaluate(
                updateSnapshot("rollback_completed", failedTask("old", 1, "container not found"), runningTask("t2", 1)),
                START);

        assertThat(status.toString()).contains("No such image").doesNotContain("container not found");
    }

    @Test
    void a_stuck_update_counts_new_and_old_tasks_separately() {
        RolloutSnapshot stuck =
                new RolloutSnapshot(2, List.of(), 2, List.of(), "paused", "said so", Duration.ZERO, Map.of());
        assertThat(monitor(Set.of()).evaluate(stuck, START).toString())
                .contains("0 of 2 updated tasks are running, plus 2 of the previous version");
    }

    private RolloutMonitor monitor(Set<String> ignoredTaskIds) {
        return new RolloutMonitor(
                "web", Entries.NONE.with("wait", Values.text("1m")), ignoredTaskIds, START, messages::add);
    }

    private static RolloutSnapshot snapshot(long desired, SwarmTask... tasks) {
        return new RolloutSnapshot(
                desired, List.of(tasks), 0, List.of(), "", "", Duration.ZERO, Map.of("n1", "charlie"));
    }

    private static RolloutSnapshot updateSnapshot(String state, SwarmTask... tasks) {
        return new RolloutSnapshot(
                1, List.of(tasks), 0, List.of(), state, "said so", Duration.ZERO, Map.of("n1", "charlie"));
    }

    private static SwarmTask runningTask(String id, int slot) {
        return task(id, slot, "running", "");
    }

    private static SwarmTask failedTask(String id, int slot, String error) {
        return task(id, slot, "failed", "shutdown", error);
    }

    private static SwarmTask task(String id, int slot, String state, String error) {
        return task(id, slot, state, "running", error);
    }

    static SwarmTask task(String id, int slot, String state, String desired, String error) {
        ObjectNode task = EngineJson.object()
                .put("ID", id)
                .put("Slot", slot)
                .put("NodeID", "n1")
                .put("DesiredState", desired);
        task.putObject("Status").put("State", state).put("Err", error);
        return new SwarmTask(task);
    }
}
