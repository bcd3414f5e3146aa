package io.skep.cli.impact;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.plan.OperationPlan;
import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.setting.ChangeSetting;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The impact of what a simulated host cannot show. */
class PlanImpactTest {

    private static PlanImpact impactOf(Entries spec) {
        ChangeSetting step =
                new ChangeSetting(Address.parse("unit.vpn[\"a\"]"), spec, false, List.of(), List.of(), true);
        return PlanImpact.of(
                OperationPlan.of(new State("lineage", 0, "shop", new TreeMap<>(), new TreeMap<>()), List.of(step)));
    }

    @Test
    void an_engine_that_follows_a_unit_restarts_without_a_drain() {
        Entries spec = Entries.NONE.with("host", Values.text("host.a"));

        assertThat(impactOf(spec).undrainedRestarts()).isEmpty();
        assertThat(impactOf(spec.with("skips_drain", Values.bool(true))).undrainedRestarts())
                .containsExactly(Address.parse("host.a"));
    }
}
