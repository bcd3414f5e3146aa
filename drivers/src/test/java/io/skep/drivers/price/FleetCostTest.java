package io.skep.drivers.price;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanMetadata;
import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Tests which hosts {@link FleetCost} counts before and after a plan. */
class FleetCostTest {

    private static final Address WEB = Address.of("host", "web");
    private static final Entries SPEC = Entries.of(Map.of("driver", Values.text("lab")));
    private static final PriceList PRICES =
            new PriceList("prices.yaml", "EUR", List.of(new Price("lab", Entries.NONE, BigDecimal.ONE)));

    /**
     * Returns the number of hosts before and after a plan, separated by a space, for a state that contains one host.
     */
    private static String countHosts(ResourceStatus status, List<Change> drift, List<Change> changes) {
        ResourceState stored = new ResourceState(WEB, SPEC, Entries.NONE, new TreeSet<>(), status, 0);
        State state = new State("lineage", 1, "shop", new TreeMap<>(), new TreeMap<>()).with(stored);
        Plan plan = new Plan(
                "shop",
                "",
                "lineage",
                1,
                new TreeMap<>(),
                drift,
                changes,
                List.of(),
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                List.of(),
                List.of(),
                PlanMetadata.NONE);
        FleetCost cost = FleetCost.of(plan, Optional.of(state), PRICES);
        return cost.totalBefore() + " " + cost.totalAfter();
    }

    @Test
    void a_partially_created_host_counts_before_the_plan_only_if_it_exists() {
        assertThat(countHosts(ResourceStatus.CREATING, List.of(), List.of(new Change.Create(WEB, SPEC, true))))
                .isEqualTo("1 1");
        assertThat(countHosts(ResourceStatus.CREATING, List.of(), List.of(new Change.Create(WEB, SPEC, false))))
                .isEqualTo("0 1");
    }

    @Test
    void a_forgotten_host_counts_before_the_plan_unless_it_was_never_created() {
        assertThat(countHosts(
                        ResourceStatus.SETTLED, List.of(), List.of(new Change.Forget(WEB, "a removed block says so"))))
                .isEqualTo("1 0");
        assertThat(countHosts(
                        ResourceStatus.CREATING, List.of(), List.of(new Change.Forget(WEB, "it is gone already"))))
                .isEqualTo("0 0");
    }

    @Test
    void a_host_that_was_deleted_outside_skep_costs_nothing() {
        List<Change> drift = List.of(new Change.Delete(WEB, SPEC, "it is gone"));

        assertThat(countHosts(ResourceStatus.SETTLED, drift, List.of())).isEqualTo("0 0");
        assertThat(countHosts(
                        ResourceStatus.SETTLED, drift, List.of(new Change.Delete(WEB, SPEC, "its network is left"))))
                .isEqualTo("0 0");
    }
}
