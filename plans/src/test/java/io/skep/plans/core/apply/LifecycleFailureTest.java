package io.skep.plans.core.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.core.runtime.Event;
import io.skep.plans.failure.NextStep;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Values;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests plan and apply when a resource cannot be refreshed or a step fails. */
class LifecycleFailureTest {
    @TempDir
    Path directory;

    CoreFixture fixture;

    @BeforeEach
    void setUp() {
        fixture = new CoreFixture(directory);
    }

    @Test
    void an_unreachable_resource_is_an_error_and_is_neither_recreated_nor_forgotten() {
        FakeTopologyBuilder desired = new FakeTopologyBuilder()
                .resource("host.h")
                .resource("service.s")
                .dependsOn("host.h");
        fixture.apply(desired);
        fixture.fleet.setReachable("host.h", false);
        fixture.fleet.setReachable("service.s", false);

        var planResult = fixture.tryPlan(desired.topology(), PlanOptions.DEFAULT);

        assertThat(planResult.plan()).isEmpty();
        assertThat(planResult.diagnostics().list()).hasSize(2);
        assertThat(planResult.diagnostics().list().getFirst().toString())
                .contains("host.h (main.hcl:1:1)", "no route to host.h");
        assertThat(NextStep.of(planResult.diagnostics().list().getFirst()))
                .singleElement()
                .asString()
                .contains("Fix the connection");
        assertThat(CoreFixture.changeSummaries(fixture.plan(new FakeTopologyBuilder())))
                .containsExactly("- host.h", "- service.s");
        ApplyResult result = fixture.apply(fixture.plan(new FakeTopologyBuilder()));
        assertThat(result.failed()).extracting(ApplyResult.Failure::stepId).containsExactly("service.s/1-strip");
        assertThat(fixture.state().resources()).hasSize(2);
        fixture.apply(fixture.plan(
                new FakeTopologyBuilder().topology(),
                new PlanOptions(
                        List.of(),
                        List.of(),
                        List.of(),
                        PlanOptions.Mode.NORMAL,
                        /* forgetUnreachable= */ true,
                        /* refresh= */ true)));
        assertThat(fixture.state().resources()).isEmpty();
    }

    @Test
    void a_failure_skips_only_dependent_steps() {
        fixture.fleet.fail("make net.a", 1);
        FakeTopologyBuilder desired = new FakeTopologyBuilder()
                .resource("net.a")
                .resource("service.a")
                .dependsOn("net.a")
                .resource("net.b")
                .resource("service.b")
                .dependsOn("net.b");

        ApplyResult result = fixture.apply(fixture.plan(desired));

        assertThat(result.isComplete()).isFalse();
        assertThat(result.failed())
                .extracting(ApplyResult.Failure::error)
                .containsExactly("fleet: make net.a was refused");
        assertThat(result.skipped()).containsExactly("net.a/2-dress", "service.a/1-make", "service.a/2-dress");
        assertThat(result.state()).isEqualTo(fixture.state());
        fixture.apply(desired);
        assertThat(fixture.plan(desired).isEmpty()).isTrue();
    }

    @Test
    void retries_after_a_lost_connection() {
        fixture.fleet.loseResponse("make net.a", 2);

        fixture.apply(new FakeTopologyBuilder().resource("net.a"));

        assertThat(fixture.fleet.objects()).hasSize(1);
        assertThat(fixture.events)
                .filteredOn(Event.StepProgress.class::isInstance)
                .hasSize(2);
    }

    @Test
    void a_read_that_throws_counts_as_unreachable_and_never_as_absent() {
        FakeTopologyBuilder desired = new FakeTopologyBuilder().resource("service.a", "color", "red");
        fixture.apply(desired);
        fixture.fleet.failReads(new StackOverflowError("too deep"));

        var planResult = fixture.tryPlan(desired.topology(), PlanOptions.DEFAULT);

        assertThat(planResult.plan()).isEmpty();
        assertThat(planResult.diagnostics().list().toString()).contains("refreshing service.a failed: too deep");
    }

    @Test
    void a_read_without_a_result_fails_the_whole_refresh() {
        fixture.onEvent = event -> {
            if (event instanceof Event.RefreshStarted) {
                throw new NoClassDefFoundError("Screen");
            }
        };

        assertThatThrownBy(() -> fixture.tryPlan(
                        new FakeTopologyBuilder().resource("service.a").topology(), PlanOptions.DEFAULT))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("service.a");
    }

    @Test
    void keeps_the_stored_spec_of_a_resource_that_could_not_be_refreshed() {
        fixture.apply(new FakeTopologyBuilder()
                .resource("host.h", "color", "red")
                .resource("net.n", "color", "red")
                .dependsOn("host.h"));
        FakeTopologyBuilder changed = new FakeTopologyBuilder()
                .resource("host.h", "color", "blue")
                .resource("net.n")
                .dependsOn("host.h");
        fixture.fleet.setReachable("net.n", false);

        fixture.apply(changed);

        assertThat(fixture.state()
                        .resource(Address.of("net", "n"))
                        .orElseThrow()
                        .spec()
                        .get("color"))
                .isEqualTo(Values.text("red"));
        fixture.fleet.setReachable("net.n", true);
        assertThat(CoreFixture.differences(fixture.plan(changed).changes())).containsExactly("net.n color");
    }
}
