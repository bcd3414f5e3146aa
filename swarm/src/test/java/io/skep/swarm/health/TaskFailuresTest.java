package io.skep.swarm.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.document.SwarmTask;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class TaskFailuresTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    @Test
    void a_crash_loop_shows_while_its_newest_task_runs() {
        assertThat(failuresAt(4, task(0, 1, "failed"), task(1, 2, "failed"), task(2, 2, "running")))
                .isEqualTo(new TaskFailures(2, "exit at 2", /* repeated= */ true, /* finished= */ false));
    }

    @Test
    void replicas_that_each_failed_once_are_no_crash_loop() {
        TaskFailures afterPowerCut = failuresAt(
                4,
                task(0, 2, "failed"),
                task(2, 2, "running"),
                task(0, 2, "failed").put("Slot", 2),
                task(2, 2, "running").put("Slot", 2));

        assertThat(afterPowerCut)
                .isEqualTo(new TaskFailures(2, "exit at 2", /* repeated= */ false, /* finished= */ false));
    }

    @Test
    void the_old_task_of_a_host_that_returns_does_not_count_once_another_node_runs_its_replacement() {
        ObjectNode reportedOnReturn = task(0, 5, "failed").put("NodeID", "bravo");

        assertThat(failuresAt(6, reportedOnReturn, task(2, 2, "running").put("NodeID", "alpha")))
                .isEqualTo(TaskFailures.NONE);
        assertThat(failuresAt(6, reportedOnReturn, task(2, 2, "pending")).count())
                .isOne();
    }

    @Test
    void a_crash_after_a_host_has_returned_is_the_first_failure() {
        ObjectNode reportedOnReturn = task(0, 5, "failed").put("NodeID", "bravo");
        ObjectNode crashed = task(2, 7, "failed").put("NodeID", "alpha");
        ObjectNode running = task(7, 7, "running").put("NodeID", "bravo");

        assertThat(failuresAt(8, reportedOnReturn, crashed, running))
                .isEqualTo(new TaskFailures(1, "exit at 7", /* repeated= */ false, /* finished= */ false));
    }

    @Test
    void a_service_recovers_after_a_quiet_period() {
        ObjectNode[] tasks = {task(0, 600, "failed"), task(600, 600, "running")};
        assertThat(failuresAt(605, tasks).count()).isOne();
        assertThat(failuresAt(611, tasks)).isEqualTo(TaskFailures.NONE);
    }

    @Test
    void a_slow_crash_loop_shows_between_crashes() {
        ObjectNode[] tasks = {task(0, 60, "failed"), task(60, 120, "failed"), task(120, 120, "running")};
        assertThat(failuresAt(179, tasks).count()).isEqualTo(2);
        assertThat(failuresAt(241, tasks)).isEqualTo(TaskFailures.NONE);
    }

    @Test
    void failures_before_an_update_do_not_count() {
        ObjectNode fixed = task(2, 2, "running");
        fixed.putObject("Spec").put("ForceUpdate", 1);
        assertThat(failuresAt(3, task(0, 1, "failed"), task(1, 2, "failed"), fixed))
                .isEqualTo(TaskFailures.NONE);
    }

    @Test
    void exiting_with_zero_counts_only_for_a_service_that_must_keep_running() {
        ObjectNode done = task(0, 1, "complete");
        assertThat(failuresAt(2, done).count()).isOne();
        done.putObject("Spec").putObject("RestartPolicy").put("Condition", "on-failure");
        assertThat(failuresAt(2, done)).isEqualTo(TaskFailures.NONE);
    }

    @Test
    void tasks_that_a_restore_failed_do_not_count_once_one_runs() {
        ObjectNode gone = task(0, 0, "failed");
        gone.withObjectProperty("Status").put("Err", "No such container: web.1.gp3y2foz");
        ObjectNode held = task(0, 1, "rejected");
        held.withObjectProperty("Status").put("Err", "mkdir /var/lib/docker/containers/5c3a1f: read-only file system");

        assertThat(failuresAt(3, gone, held, task(2, 2, "running"))).isEqualTo(TaskFailures.NONE);
        assertThat(failuresAt(3, gone, held, task(2, 2, "ready")).count()).isEqualTo(2);
    }

    @Test
    void tasks_that_a_backup_stopped_or_held_back_do_not_count() {
        ObjectNode stopped = task(0, 1, "failed").put("DesiredState", "shutdown");
        stopped.withArray("/Spec/ContainerSpec/Mounts").addObject().put("Source", "db");
        ObjectNode held = task(1, 2, "failed");
        held.withObjectProperty("Status")
                .put(
                        "Err",
                        "error evaluating symlinks from mount source \"/var/lib/docker/volumes/db/_data\": EvalSymlinks: too many links");
        List<SwarmTask> history = List.of(new SwarmTask(stopped));

        assertThat(TaskFailures.sinceBackup(history, Map.of("db", minute(1)))).isEmpty();
        assertThat(TaskFailures.sinceBackup(history, Map.of("db", minute(0), "other", minute(5))))
                .isEqualTo(history);
        assertThat(failuresAt(4, task(0, 1, "failed"), held, task(3, 3, "running")))
                .isEqualTo(TaskFailures.NONE);
        assertThat(failuresAt(4, task(0, 1, "failed"), held, task(3, 3, "ready"))
                        .count())
                .isEqualTo(2);
    }

    private static TaskFailures failuresAt(int minute, ObjectNode... tasks) {
        return TaskFailures.of(Stream.of(tasks).map(SwarmTask::new).toList(), minute(minute));
    }

    private static ObjectNode task(int created, int changed, String state) {
        ObjectNode task = EngineJson.object()
                .put("Slot", 1)
                .put("CreatedAt", minute(created).toString());
        task.putObject("Status")
                .put("State", state)
                .put("Timestamp", minute(changed).toString())
                .put("Err", "exit at " + changed);
        return task;
    }

    private static Instant minute(int minute) {
        return START.plus(Duration.ofMinutes(minute));
    }
}
