package io.skep.plans.core.refresh;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.config.Directives;
import io.skep.plans.core.diff.Differ;
import io.skep.plans.core.diff.Drift;
import io.skep.plans.core.diff.PlanInputs;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.IgnoredParts;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.refresh.Refresher.RefreshSnapshot;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Tells drift from edits of the topology.
 *
 * <p>A plan's refresh reads a resource with its desired spec at hand, so an edit can change what it reports. It echoes the
 * fields that only skep stores, such as a swarm's {@code upgrade} block. It prefers the desired spelling of a value, and
 * looks for a resource that moves on its new host. Compared with the state, all of that looks like drift. So a resource
 * that is edited and seems to have drifted is read once more, without the topology, as {@code skep status} reads it.
 */
public final class DriftConfirmation {
    private final OperationContext context;
    private final State state;
    private final RefreshSnapshot refresh;
    private final Differ differ;

    /** @param state the state that the refresh has read, with the plan's moves */
    public DriftConfirmation(OperationContext context, State state, RefreshSnapshot refresh) {
        this.context = context;
        this.state = state;
        this.refresh = refresh;
        this.differ = new Differ(new SecretDigest(state.lineage()));
    }

    /** Returns the part of a plan's drift that does not come from its desired resources. */
    public List<Change> confirm(List<Change> drift, Map<Address, Resource> desired) throws InterruptedException {
        List<Address> edited = drift.stream()
                .map(Change::address)
                .filter(address -> isEdited(address, desired))
                .toList();
        if (edited.isEmpty()) {
            return drift;
        }
        List<Change> withoutTopology = Drift.detect(readAsStored(edited), new TreeSet<>(edited));
        List<Change> confirmed = new ArrayList<>();
        for (Change change : drift) {
            if (edited.contains(change.address())) {
                withoutTopology.stream()
                        .filter(other -> other.address().equals(change.address()))
                        .flatMap(other -> commonPart(change, other).stream())
                        .forEach(confirmed::add);
            } else {
                confirmed.add(change);
            }
        }
        return confirmed;
    }

    /** A provider reads its objects from the state alone. */
    private boolean isEdited(Address address, Map<Address, Resource> desired) {
        Resource resource = desired.get(address);
        if (resource == null || Kinds.isFromProvider(address.kind())) {
            return false;
        }
        Entries stored = state.resource(address).orElseThrow().spec();
        return !differ.differences(context.types().of(address).schema(), resource.spec(), stored, stored)
                .isEmpty();
    }

    private PlanInputs readAsStored(List<Address> addresses) throws InterruptedException {
        ReadContext view = new Refresher(context).readContext(state, refresh);
        view.cache().put(IgnoredParts.UNKNOWN);
        List<Observed> found = FanOut.map(addresses, context.parallelism(), address -> read(view, address));
        SortedMap<Address, Observed> observed = new TreeMap<>(refresh.observed());
        for (int index = 0; index < addresses.size(); index++) {
            observed.put(addresses.get(index), found.get(index));
        }
        return new PlanInputs(
                new TreeMap<>(),
                state,
                refresh.observations().withResources(observed),
                context.types(),
                differ,
                context.resolver(),
                PlanOptions.of(PlanOptions.Mode.REFRESH_ONLY),
                Directives.NONE);
    }

    private Observed read(ReadContext view, Address address) throws InterruptedException {
        ResourceState stored = state.resource(address).orElseThrow();
        Optional<Entries> spec = Optional.of(Refresher.withoutOwner(stored.spec()));
        return context.types()
                .of(address)
                .read(view, new RefreshTarget(address, Optional.empty(), spec, stored.outputs()));
    }

    /** Keeps the plan's own values, because only they hide what the topology has made sensitive since the last apply. */
    private static Optional<Change> commonPart(Change planned, Change withoutTopology) {
        if (planned instanceof Change.Update update && withoutTopology instanceof Change.Update other) {
            List<String> paths =
                    other.differences().stream().map(Difference::path).toList();
            List<Difference> common = update.differences().stream()
                    .filter(difference -> paths.contains(difference.path()))
                    .toList();
            return common.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new Change.Update(update.address(), update.before(), update.after(), common));
        }
        return Optional.of(planned).filter(_ -> withoutTopology instanceof Change.Delete);
    }
}
