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
    Path directory;

    private final FakeTopologyBuilder desired = new FakeTopologyBuilder().resource("service.web");
    private CoreFixture fixture;

    @BeforeEach
    void setUp() {
        fixture = new CoreFixture(directory);
    }

    @Test
    void the_next_apply_reattaches_after_a_lost_connection() {
        fixture.fleet.loseResponse("make service.web", 5);
        assertThat(fixture.apply(fixture.plan(desired)).failed()).hasSize(1);

        fixture.apply(desired);

        assertThat(ids()).hasSize(6).allMatch(ids().getFirst()::equals);
        assertThat(fixture.plan(desired).isEmpty()).isTrue();
    }

    @Test
    void a_timed_out_command_is_not_retried_and_the_next_apply_reattaches() {
        fixture.fleet.timeOut("make service.web", 1);
        ApplyResult result = fixture.apply(fixture.plan(desired));
        assertThat(result.failed()).hasSize(1);
        assertThat(ids()).hasSize(1);

        fixture.apply(desired);

        assertThat(ids()).hasSize(2).allMatch(ids().getFirst()::equals);
    }

    @Test
    void a_failed_step_is_retried_with_a_new_id() {
        fixture.fleet.fail("make service.web", 1);
        assertThat(fixture.apply(fixture.plan(desired)).failed()).hasSize(1);

        fixture.apply(desired);

        assertThat(ids()).hasSize(2).doesNotHaveDuplicates();
    }

    @Test
    void a_completed_step_gets_a_new_id_when_it_runs_again() {
        fixture.apply(desired);
        fixture.destroy();
        fixture.apply(desired);

        assertThat(ids()).hasSize(2).doesNotHaveDuplicates();
    }

    private List<String> ids() {
        return fixture.fleet.stepIds();
    }
}
