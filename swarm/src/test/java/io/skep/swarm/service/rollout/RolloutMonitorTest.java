package io.skep.swarm.service.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.service.spec.TaskSnapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RolloutMonitorTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private final List<String> told = new ArrayList<>();

    @Test
    void tasks_that_run_are_believed_after_a_while() {
        RolloutMonitor watch = watch(Set.of());
        assertThat(watch.judge(reading(1, running("t1", 1)), START)).isEqualTo(new RolloutStatus.Underway());
        assertThat(watch.judge(reading(1, running("t1", 1)), START.plusSeconds(4)))
                .isEqualTo(new RolloutStatus.Underway());
        assertThat(watch.judge(reading(1, running("t1", 1)), START.plusSeconds(5)))
                .isEqualTo(new RolloutStatus.Converged());
    }

    @Test
    void a_task_that_was_replaced_meanwhile_starts_the_wait_anew() {
        RolloutMonitor watch = watch(Set.of());
        watch.judge(reading(1, running("t1", 1)), START);
        assertThat(watch.judge(reading(1, running("t2", 1)), START.plusSeconds(6)))
                .isEqualTo(new RolloutStatus.Underway());
        assertThat(watch.judge(reading(1, running("t2", 1)), START.plusSeconds(11)))
                .isEqualTo(new RolloutStatus.Converged());
    }

    @Test
    void an_update_that_the_engine_watched_to_its_end_is_believed_at_once() {
        assertThat(watch(Set.of()).judge(updated("completed", running("t1", 1)), START))
                .isEqualTo(new RolloutStatus.Converged());
    }

    @Test
    void while_an_update_goes_on_running_tasks_are_not_enough() {
        RolloutMonitor watch = watch(Set.of());
        watch.judge(updated("updating", running("t1", 1)), START);
        assertThat(watch.judge(updated("updating", running("t1", 1)), START.plusSeconds(20)))
                .isEqualTo(new RolloutStatus.Underway());
    }

    @Test
    void an_update_that_was_paused_or_rolled_back_has_failed_with_the_tasks_reasons() {
        Map<String, String> endings =
                Map.of("paused", "paused", "rollback_completed", "rolled-back", "rollback_paused", "paused");
        endings.forEach((end, ending) -> {
            RolloutMonitor watch = watch(Set.of());
            watch.judge(updated("updating", broken("t1", 1, "task: non-zero exit (1)")), START);
            assertThat(watch.judge(updated(end), START.plusSeconds(1)))
                    .isEqualTo(new RolloutStatus.Failed(
                            "Service web did not converge, the update ended as " + end
                                    + " (said so): 0 of 1 tasks run. web.1 on charlie: failed: task: non-zero exit (1)",
                            ending));
        });
    }

    @Test
    void a_paused_update_whose_tasks_run_after_all_is_believed_after_a_while() {
        RolloutMonitor watch = watch(Set.of());
        assertThat(watch.judge(updated("paused", running("t1", 1)), START)).isEqualTo(new RolloutStatus.Underway());
        assertThat(watch.judge(updated("paused", running("t1", 1)), START.plusSeconds(5)))
                .isEqualTo(new RolloutStatus.Converged());
    }

    @Test
    void three_tasks_of_one_slot_broken_alike_are_enough() {
        RolloutMonitor watch = watch(Set.of());
        for (int attempt = 1; attempt <= 2; attempt++) {
            assertThat(watch.judge(reading(1, broken("t" + attempt, 1, "oops 0123456789ab" + attempt)), START))
                    .isEqualTo(new RolloutStatus.Underway());
        }
        assertThat(watch.judge(reading(1, broken("t3", 1, "oops 0123456789ab3")), START))
                .isInstanceOfSatisfying(
                        RolloutStatus.Failed.class,
                        failed -> assertThat(failed.why())
                                .contains("web.1 on charlie: failed: oops 0123456789ab3 (3 times)"));
    }

    @Test
    void one_broken_task_in_each_of_three_slots_may_be_a_network_on_its_way() {
        RolloutMonitor watch = watch(Set.of());
        assertThat(watch.judge(
                        reading(3, broken("t1", 1, "no net"), broken("t2", 2, "no net"), broken("t3", 3, "no net")),
                        START))
                .isEqualTo(new RolloutStatus.Underway());
    }

    @Test
    void tasks_that_broke_before_prove_nothing() {
        RolloutMonitor watch = watch(Set.of("t1", "t2", "t3"));
        assertThat(watch.judge(reading(1, broken("t1", 1, "x"), broken("t2", 1, "x"), broken("t3", 1, "x")), START))
                .isEqualTo(new RolloutStatus.Underway());
        assertThat(told).isEmpty();
    }

    @Test
    void nothing_going_forward_for_the_whole_wait_is_a_failure_and_progress_begins_it_anew() {
        RolloutMonitor watch = watch(Set.of());
        watch.judge(reading(2, task("t1", 1, "preparing", "")), START);
        watch.judge(reading(2, running("t1", 1), task("t2", 2, "preparing", "")), START.plusSeconds(50));
        assertThat(watch.judge(reading(2, running("t1", 1), task("t2", 2, "preparing", "")), START.plusSeconds(100)))
                .isEqualTo(new RolloutStatus.Underway());
        assertThat(watch.judge(reading(2, running("t1", 1), task("t2", 2, "preparing", "")), START.plusSeconds(111)))
                .isEqualTo(new RolloutStatus.Failed(
                        "Service web did not converge, nothing went forward for 1m: 1 of 2 tasks run. web.2 on charlie: preparing",
                        "not-converged"));
    }

    @Test
    void tasks_that_run_at_every_reading_but_never_for_long_are_a_failure_in_the_end() {
        RolloutMonitor watch = watch(Set.of());
        watch.judge(reading(1, running("t0", 1)), START);
        assertThat(watch.judge(reading(1, running("t1", 1)), START.plusSeconds(64)))
                .isEqualTo(new RolloutStatus.Underway());
        assertThat(watch.judge(reading(1, running("t2", 1)), START.plusSeconds(66)))
                .isEqualTo(new RolloutStatus.Failed(
                        "Service web did not converge, its tasks do not keep running for 5s: 1 of 1 tasks run",
                        "not-converged"));
    }

    @Test
    void a_task_that_falls_over_three_times_between_readings_has_failed() {
        RolloutMonitor watch = watch(Set.of());
        assertThat(watch.judge(
                        reading(1, broken("t1", 1, "x"), broken("t2", 1, "x"), broken("t3", 1, "x"), running("t4", 1)),
                        START))
                .isInstanceOf(RolloutStatus.Failed.class);
    }

    @Test
    void each_tasks_way_is_told_once() {
        RolloutMonitor watch = watch(Set.of());
        watch.judge(reading(1, task("t1", 1, "preparing", "")), START);
        watch.judge(reading(1, running("t1", 1)), START);
        watch.judge(reading(1, running("t1", 1)), START);
        assertThat(told).containsExactly("web.1 on charlie running");
    }

    @Test
    void a_task_that_ended_well_counts_where_it_is_not_to_be_replaced() {
        Entries spec = Entries.NONE.with("restart", Entries.NONE.with("condition", Values.text("none")));
        RolloutMonitor watch = new RolloutMonitor("web", spec, Set.of(), START, told::add);
        RolloutSnapshot ended = reading(1, task("t1", 1, "complete", ""));
        watch.judge(ended, START);
        assertThat(watch.judge(ended, START.plusSeconds(5))).isEqualTo(new RolloutStatus.Converged());
    }

    @Test
    void a_task_may_wait_for_a_node_as_long_as_the_one_before_it_may_take_to_stop() {
        RolloutMonitor watch =
                new RolloutMonitor("web", Entries.NONE.with("stop_grace_period", Values.text("2m")), Set.of(), START, told::add);
        RolloutSnapshot waiting =
                updated("updating", task("t1", 1, "pending", "no suitable node (host-mode port already in use)"));

        watch.judge(waiting, START);

        assertThat(watch.judge(waiting, START.plusSeconds(130))).isInstanceOf(RolloutStatus.Underway.class);
        assertThat(watch.judge(waiting, START.plusSeconds(160))).isInstanceOf(RolloutStatus.Failed.class);
    }

    @Test
    void a_crash_is_reported_even_if_the_update_completes() {
        RolloutMonitor watch = watch(Set.of("old"));
        watch.judge(updated("updating", broken("old", 1, "an earlier failure")), START);
        assertThat(watch.crashes()).isEmpty();
        assertThat(watch.judge(
                        updated("completed", broken("t1", 1, "task: non-zero exit (3)"), running("t2", 1)), START))
                .isEqualTo(new RolloutStatus.Converged());
        assertThat(watch.crashes().orElseThrow()).contains("1 new task failed", "non-zero exit (3)", "skep logs web");
    }

    @Test
    void a_stuck_update_counts_new_and_old_tasks_separately() {
        RolloutSnapshot stuck = new RolloutSnapshot(2, List.of(), 2, "paused", "said so", Map.of());
        assertThat(watch(Set.of()).judge(stuck, START).toString())
                .contains("0 of 2 updated tasks run, beside 2 of the previous version");
    }

    private RolloutMonitor watch(Set<String> old) {
        return new RolloutMonitor("web", Entries.NONE.with("wait", Values.text("1m")), old, START, told::add);
    }

    private static RolloutSnapshot reading(long wanted, TaskSnapshot... tasks) {
        return new RolloutSnapshot(wanted, List.of(tasks), 0, "", "", Map.of("n1", "charlie"));
    }

    private static RolloutSnapshot updated(String state, TaskSnapshot... tasks) {
        return new RolloutSnapshot(1, List.of(tasks), 0, state, "said so", Map.of("n1", "charlie"));
    }

    private static TaskSnapshot running(String id, int slot) {
        return task(id, slot, "running", "");
    }

    private static TaskSnapshot broken(String id, int slot, String error) {
        return new TaskSnapshot(id, Integer.toString(slot), "n1", "failed", "shutdown", error, 0);
    }

    private static TaskSnapshot task(String id, int slot, String state, String error) {
        return new TaskSnapshot(id, Integer.toString(slot), "n1", state, "running", error, 0);
    }
}
