package io.skep.plans.core.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.model.PlanOptions;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests changes that are caused by something other than a difference in the resource itself. */
class FollowingTest {

    private static final PlanOptions GIVE_UP = new PlanOptions(List.of(), false, true);

    @TempDir
    Path folder;

    private Bench bench;

    @BeforeEach
    void begin() {
        bench = new Bench(folder);
    }

    @Test
    void applies_an_induced_update_in_the_same_plan_as_its_cause() {
        bench.apply(asked("red"));

        Plan plan = bench.plan(asked("blue"));
        assertThat(Bench.signs(plan)).containsExactly("~ net.n", "~ service.a");
        assertThat(Bench.differences(plan.changes())).containsExactly("net.n color", "service.a from");
        assertThat(plan.steps().stream().map(step -> step.id())).containsExactly("net.n/1-dress", "service.a/1-dress");

        assertThat(bench.apply(plan).complete()).isTrue();
        assertThat(bench.plan(asked("blue")).empty()).isTrue();
    }

    @Test
    void plans_to_destroy_an_unreachable_removed_resource_and_suggests_forget_unreachable() {
        unreachable();

        assertThat(bench.plan(new Asked()).changes())
                .singleElement()
                .isInstanceOfSatisfying(
                        Change.Delete.class,
                        delete -> assertThat(delete.reason())
                                .contains("it is currently unreachable: fleet: no route to service.a")
                                .contains("-forget-unreachable"));
    }

    @Test
    void forget_unreachable_removes_the_resource_from_the_state_without_destroying_it() {
        unreachable();

        Plan plan = bench.plan(new Asked().topology(), GIVE_UP);
        assertThat(plan.changes())
                .singleElement()
                .isInstanceOfSatisfying(
                        Change.Forget.class,
                        forget -> assertThat(forget.reason()).startsWith("it is unreachable and -forget-unreachable is set:"));
        assertThat(bench.apply(plan).complete()).isTrue();

        assertThat(bench.state().resources()).isEmpty();
        assertThat(bench.fleet.things()).hasSize(1);
    }

    @Test
    void forget_unreachable_still_destroys_a_reachable_resource() {
        bench.apply(new Asked().thing("service.a"));

        Plan plan = bench.plan(new Asked().topology(), GIVE_UP);
        assertThat(Bench.signs(plan)).containsExactly("- service.a");
    }

    @Test
    void forget_unreachable_never_forgets_a_desired_resource() {
        unreachable();

        assertThat(bench.planning(new Asked().thing("service.a").topology(), GIVE_UP)
                        .diagnostics()
                        .hasErrors())
                .isTrue();
    }

    private void unreachable() {
        bench.apply(new Asked().thing("service.a"));
        bench.fleet.reachable("service.a", false);
    }

    private static Asked asked(String color) {
        return new Asked()
                .thing("net.n", "color", color)
                .thing("service.a", "from", "net.n")
                .needing("net.n");
    }
}
