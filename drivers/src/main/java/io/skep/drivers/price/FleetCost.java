package io.skep.drivers.price;

import io.skep.drivers.host.HostSpec;
import io.skep.drivers.host.HostType;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The monthly cost of a topology's hosts before and after a plan is applied, including the hosts that the plan does not
 * change.
 *
 * @param prices the price list that was used
 * @param groups the hosts grouped by price, in the order of the price list
 * @param unpriced the driver of each host that has no price in the list
 */
public record FleetCost(PriceList prices, List<PriceGroup> groups, SortedMap<Address, String> unpriced) {

    /** The number of hosts with one price, before and after the plan. */
    public record PriceGroup(Price price, int before, int after) {

        public BigDecimal costBefore() {
            return price.monthly().multiply(BigDecimal.valueOf(before));
        }

        public BigDecimal costAfter() {
            return price.monthly().multiply(BigDecimal.valueOf(after));
        }
    }

    public FleetCost {
        groups = List.copyOf(groups);
        unpriced = Collections.unmodifiableSortedMap(new TreeMap<>(unpriced));
    }

    /** Computes the cost of the hosts in a plan, plus those in the state that the plan does not cover. */
    public static FleetCost of(Plan plan, Optional<State> state, PriceList prices) {
        SortedMap<Address, Entries> before = new TreeMap<>();
        state.ifPresent(current ->
                current.resources().forEach((address, resourceState) -> before.put(address, resourceState.spec())));
        plan.metadata()
                .moves()
                .forEach(
                        (to, from) -> Optional.ofNullable(before.remove(from)).ifPresent(spec -> before.put(to, spec)));
        Set<Address> deleted = deletedOutsideSkep(plan);
        before.keySet().removeAll(deleted);
        SortedMap<Address, Entries> after = new TreeMap<>(before);
        for (Change change : plan.changes()) {
            Address address = change.address();
            switch (change) {
                case Change.NoOp _ ->
                    countUnchanged(before, after, plan.desired().get(address));
                case Change.Create create -> {
                    // A host that an earlier apply began to create already exists.
                    if (create.resumed()) {
                        before.put(address, create.after());
                    } else {
                        before.remove(address);
                    }
                    after.put(address, create.after());
                }
                case Change.Update update -> {
                    before.put(address, update.before());
                    after.put(address, update.after());
                }
                case Change.Replace replace -> {
                    before.put(address, replace.before());
                    after.put(address, replace.after());
                }
                case Change.Delete delete -> {
                    if (!deleted.contains(address)) {
                        before.put(address, delete.before());
                    }
                    after.remove(address);
                }
                case Change.Forget _ -> {
                    // A forgotten host existed before the plan, unless no apply ever finished creating it.
                    if (isPending(state, address)) {
                        before.remove(address);
                    }
                    after.remove(address);
                }
            }
        }
        TreeMap<Address, String> unpriced = new TreeMap<>();
        List<Price> pricesBefore = lookUpPrices(before, prices, unpriced);
        List<Price> pricesAfter = lookUpPrices(after, prices, unpriced);
        List<PriceGroup> groups = prices.prices().stream()
                .distinct()
                .map(price -> new PriceGroup(
                        price, Collections.frequency(pricesBefore, price), Collections.frequency(pricesAfter, price)))
                .filter(group -> group.before() + group.after() > 0)
                .toList();
        return new FleetCost(prices, groups, unpriced);
    }

    /** Returns the resources that were deleted outside skep. */
    private static Set<Address> deletedOutsideSkep(Plan plan) {
        Set<Address> deleted = new HashSet<>();
        for (Change drifted : plan.drift()) {
            if (drifted instanceof Change.Delete) {
                deleted.add(drifted.address());
            }
        }
        return deleted;
    }

    private static boolean isPending(Optional<State> state, Address address) {
        Optional<ResourceState> resourceState = state.flatMap(current -> current.resource(address));
        return resourceState.filter(ResourceState::isPending).isPresent();
    }

    /**
     * Counts an unchanged resource both before and after. A refresh-only plan has no desired resources, so the spec in
     * the state is used instead.
     */
    private static void countUnchanged(
            SortedMap<Address, Entries> before, SortedMap<Address, Entries> after, @Nullable Resource desired) {
        if (desired != null) {
            before.put(desired.address(), desired.spec());
            after.put(desired.address(), desired.spec());
        }
    }

    private static List<Price> lookUpPrices(
            SortedMap<Address, Entries> specs, PriceList prices, SortedMap<Address, String> unpriced) {
        List<Price> found = new ArrayList<>();
        specs.forEach((address, spec) -> {
            if (address.kind().equals(HostType.KIND)) {
                HostSpec.Stored host = HostSpec.Stored.of(spec);
                prices.priceFor(host.driver(), host.merged())
                        .ifPresentOrElse(found::add, () -> unpriced.put(address, host.driver()));
            }
        });
        return found;
    }

    /** Returns the total monthly cost before the plan is applied. */
    public BigDecimal totalBefore() {
        return sum(PriceGroup::costBefore);
    }

    /** Returns the total monthly cost after the plan is applied. */
    public BigDecimal totalAfter() {
        return sum(PriceGroup::costAfter);
    }

    private BigDecimal sum(Function<PriceGroup, BigDecimal> cost) {
        return groups.stream().map(cost).reduce(BigDecimal.ZERO, BigDecimal::add);
    }
}
