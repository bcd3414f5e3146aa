package io.skep.cli.impact;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanMetadata;
import io.skep.plans.core.plan.graph.PlannedStep;
import io.skep.plans.effect.Effect;
import io.skep.plans.resource.Address;
import io.skep.plans.testing.FakePlanContext;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.setting.ChangeSetting;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The impact of what a simulated host cannot show. */
class PlanImpactTest {

    private static PlanImpact impactOf(Entries spec) {
        ChangeSetting step =
                new ChangeSetting(Address.parse("unit.vpn[\"a\"]"), spec, false, List.of(), List.of(), true);
        List<Effect> effects = step.effects(new FakePlanContext());
        return PlanImpact.of(planOf(
                List.of(new PlannedStep("unit.vpn/1", step, new TreeSet<>(), true, ResourceStatus.SETTLED, effects))));
    }

    private static Plan planOf(List<PlannedStep> steps) {
        return new Plan(
                "shop",
                "",
                "lineage",
                0,
                new TreeMap<>(),
                List.of(),
                List.of(),
                steps,
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                List.of(),
                List.of(),
                PlanMetadata.NONE);
    }

    @Test
    void an_engine_that_follows_a_unit_restarts_without_a_drain() {
        Entries spec = Entries.NONE.with("host", Values.text("host.a"));

        assertThat(impactOf(spec).undrainedRestarts()).isEmpty();
        assertThat(impactOf(spec.with("skips_drain", Values.bool(true))).undrainedRestarts())
                .containsExactly(Address.parse("host.a"));
    }
}
