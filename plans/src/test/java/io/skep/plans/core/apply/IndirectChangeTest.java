package io.skep.plans.core.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.core.plan.Plan;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests changes that are caused by something other than a difference in the resource itself. */
class IndirectChangeTest {

    private static final PlanOptions FORGET_UNREACHABLE = new PlanOptions(
            List.of(),
            List.of(),
            List.of(),
            PlanOptions.Mode.NORMAL,
            /* forgetUnreachable= */ true,
            /* refresh= */ true);

    @TempDir
    Path directory;

    private CoreFixture fixture;

    @BeforeEach
    void setUp() {
        fixture = new CoreFixture(directory);
    }

    @Test
    void applies_an_induced_update_in_the_same_plan_as_its_cause() {
        fixture.apply(topologyWith("red"));

        Plan plan = fixture.plan(topologyWith("blue"));
        assertThat(CoreFixture.changeSummaries(plan)).containsExactly("~ net.n", "~ service.a");
        assertThat(CoreFixture.differences(plan.changes())).containsExactly("net.n color", "service.a from");
        assertThat(plan.steps().stream().map(step -> step.id())).containsExactly("net.n/1-dress", "service.a/1-dress");

        assertThat(fixture.apply(plan).isComplete()).isTrue();
        assertThat(fixture.plan(topologyWith("blue")).isEmpty()).isTrue();
    }

    @Test
    void plans_to_destroy_an_unreachable_removed_resource_and_suggests_forget_unreachable() {
        createUnreachableService();

        assertThat(fixture.plan(new FakeTopologyBuilder()).changes())
                .singleElement()
                .isInstanceOfSatisfying(
                        Change.Delete.class,
                        delete -> assertThat(delete.reason())
                                .contains("it is currently unreachable: fleet: no route to service.a")
                                .contains("-forget-unreachable"));
    }

    @Test
    void forget_unreachable_removes_the_resource_from_the_state_without_destroying_it() {
        createUnreachableService();

        Plan plan = fixture.plan(new FakeTopologyBuilder().topology(), FORGET_UNREACHABLE);
        assertThat(plan.changes())
                .singleElement()
                .isInstanceOfSatisfying(
                        Change.Forget.class,
                        forget -> assertThat(forget.reason())
                                .startsWith("it is unreachable and -forget-unreachable is set:"));
        assertThat(fixture.apply(plan).isComplete()).isTrue();

        assertThat(fixture.state().resources()).isEmpty();
        assertThat(fixture.fleet.objects()).hasSize(1);
    }

    @Test
    void forget_unreachable_still_destroys_a_reachable_resource() {
        fixture.apply(new FakeTopologyBuilder().resource("service.a"));

        Plan plan = fixture.plan(new FakeTopologyBuilder().topology(), FORGET_UNREACHABLE);
        assertThat(CoreFixture.changeSummaries(plan)).containsExactly("- service.a");
    }

    @Test
    void forget_unreachable_never_forgets_a_desired_resource() {
        createUnreachableService();

        assertThat(fixture.tryPlan(
                                new FakeTopologyBuilder().resource("service.a").topology(), FORGET_UNREACHABLE)
                        .diagnostics()
                        .hasErrors())
                .isTrue();
    }

    private void createUnreachableService() {
        fixture.apply(new FakeTopologyBuilder().resource("service.a"));
        fixture.fleet.setReachable("service.a", false);
    }

    private static FakeTopologyBuilder topologyWith(String color) {
        return new FakeTopologyBuilder()
                .resource("net.n", "color", color)
                .resource("service.a", "from", "net.n")
                .dependsOn("net.n");
    }
}
