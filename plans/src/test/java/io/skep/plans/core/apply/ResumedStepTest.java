package io.skep.plans.core.apply;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which IDs a repeated step uses to find its detached commands. */
class ResumedStepTest {

    @TempDir
    Path folder;

    private final Asked asked = new Asked().thing("service.web");
    private Bench bench;

    @BeforeEach
    void begin() {
        bench = new Bench(folder);
    }

    @Test
    void the_next_apply_reattaches_after_a_lost_connection() {
        bench.fleet.loseAnswer("make service.web", 5);
        assertThat(bench.apply(bench.plan(asked)).failed()).hasSize(1);

        bench.apply(asked);

        assertThat(ids()).hasSize(6).allMatch(ids().getFirst()::equals);
        assertThat(bench.plan(asked).empty()).isTrue();
    }

    @Test
    void a_timed_out_command_is_not_retried_and_the_next_apply_reattaches() {
        bench.fleet.outlast("make service.web", 1);
        ApplyResult outcome = bench.apply(bench.plan(asked));
        assertThat(outcome.failed()).hasSize(1);
        assertThat(ids()).hasSize(1);

        bench.apply(asked);

        assertThat(ids()).hasSize(2).allMatch(ids().getFirst()::equals);
    }

    @Test
    void a_failed_step_is_retried_with_a_new_id() {
        bench.fleet.fail("make service.web", 1);
        assertThat(bench.apply(bench.plan(asked)).failed()).hasSize(1);

        bench.apply(asked);

        assertThat(ids()).hasSize(2).doesNotHaveDuplicates();
    }

    @Test
    void a_completed_step_gets_a_new_id_when_it_runs_again() {
        bench.apply(asked);
        bench.destroy();
        bench.apply(asked);

        assertThat(ids()).hasSize(2).doesNotHaveDuplicates();
    }

    private List<String> ids() {
        return bench.fleet.stepIds();
    }
}
