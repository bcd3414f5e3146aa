package io.skep.cli.price;

import io.skep.drivers.host.HostType;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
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
 * What the hosts of a topology cost a month, before a plan is done and after it; those that the plan leaves alone count too.
 *
 * @param prices by which it is counted
 * @param kinds hosts of one price each, in the order of the list
 * @param unpriced hosts that have no price in the list, each with its driver
 */
public record FleetCost(PriceList prices, List<Kind> kinds, SortedMap<Address, String> unpriced) {

    /** Hosts of one price: how many there are before and after. */
    public record Kind(Price price, int before, int after) {

        public BigDecimal costBefore() {
            return price.month().multiply(BigDecimal.valueOf(before));
        }

        public BigDecimal costAfter() {
            return price.month().multiply(BigDecimal.valueOf(after));
        }
    }

    public FleetCost {
        kinds = List.copyOf(kinds);
        unpriced = Collections.unmodifiableSortedMap(new TreeMap<>(unpriced));
    }

    /** Counts the hosts of a plan, and those that are recorded and not in it. */
    public static FleetCost of(Plan plan, Optional<State> state, PriceList prices) {
        SortedMap<Address, Entries> before = new TreeMap<>();
        state.ifPresent(
                known -> known.resources().forEach((address, recorded) -> before.put(address, recorded.spec())));
        plan.terms()
                .moves()
                .forEach(
                        (to, from) -> Optional.ofNullable(before.remove(from)).ifPresent(spec -> before.put(to, spec)));
        Set<Address> gone = gone(plan);
        before.keySet().removeAll(gone);
        SortedMap<Address, Entries> after = new TreeMap<>(before);
        for (Change change : plan.changes()) {
            Address address = change.address();
            switch (change) {
                case Change.NoOp _ -> stay(before, after, plan.wanted().get(address));
                case Change.Create create -> {
                    // One that an earlier apply began is there already.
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
                    if (!gone.contains(address)) {
                        before.put(address, delete.before());
                    }
                    after.remove(address);
                }
                case Change.Forget _ -> {
                    // Whatever is handed over or given up was there; what no apply finished may never have come.
                    if (pending(state, address)) {
                        before.remove(address);
                    }
                    after.remove(address);
                }
            }
        }
        TreeMap<Address, String> unpriced = new TreeMap<>();
        List<Price> now = priced(before, prices, unpriced);
        List<Price> then = priced(after, prices, unpriced);
        List<Kind> kinds = prices.prices().stream()
                .distinct()
                .map(price -> new Kind(price, Collections.frequency(now, price), Collections.frequency(then, price)))
                .filter(kind -> kind.before() + kind.after() > 0)
                .toList();
        return new FleetCost(prices, kinds, unpriced);
    }

    /** What somebody removed behind skep's back. */
    private static Set<Address> gone(Plan plan) {
        Set<Address> gone = new HashSet<>();
        for (Change drifted : plan.drift()) {
            if (drifted instanceof Change.Delete) {
                gone.add(drifted.address());
            }
        }
        return gone;
    }

    private static boolean pending(Optional<State> state, Address address) {
        Optional<ResourceState> recorded = state.flatMap(known -> known.recorded(address));
        return recorded.filter(ResourceState::pending).isPresent();
    }

    /** A plan that only records wants nothing; what is known counts then. */
    private static void stay(
            SortedMap<Address, Entries> before, SortedMap<Address, Entries> after, @Nullable Resource wanted) {
        if (wanted != null) {
            before.put(wanted.address(), wanted.spec());
            after.put(wanted.address(), wanted.spec());
        }
    }

    private static List<Price> priced(
            SortedMap<Address, Entries> specs, PriceList prices, SortedMap<Address, String> unpriced) {
        List<Price> found = new ArrayList<>();
        specs.forEach((address, spec) -> {
            if (address.kind().equals(HostType.KIND)) {
                String driver = Values.textOf(spec, "driver").orElse("");
                Entries settings = Values.entriesOf(spec, "settings").overlaidWith(Values.entriesOf(spec, "access"));
                prices.of(driver, settings).ifPresentOrElse(found::add, () -> unpriced.put(address, driver));
            }
        });
        return found;
    }

    /** What all of them cost now. */
    public BigDecimal before() {
        return sum(Kind::costBefore);
    }

    /** What all of them cost once the plan is done. */
    public BigDecimal after() {
        return sum(Kind::costAfter);
    }

    private BigDecimal sum(Function<Kind, BigDecimal> cost) {
        return kinds.stream().map(cost).reduce(BigDecimal.ZERO, BigDecimal::add);
    }
}
