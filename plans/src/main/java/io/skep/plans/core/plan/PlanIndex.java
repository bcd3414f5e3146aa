package io.skep.plans.core.plan;

import io.skep.plans.core.diff.ObservedFingerprint;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.Resource;
import io.skep.plans.effect.PlanEffects;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Looks up what a finished plan says about a resource. It knows only the resources that the plan covers.
 */
public final class PlanIndex {

    /** The fingerprint that a plan stores for every unreachable resource, whatever the reason. */
    private static final String UNREACHABLE =
            ObservedFingerprint.of(new Observed.Unreachable(""), new SecretDigest(""));

    private final Plan plan;
    private final PlanEffects effects;
    private final Map<Address, Change> changes = new HashMap<>();

    public PlanIndex(Plan plan) {
        this.plan = plan;
        this.effects = plan.effects();
        plan.changes().forEach(change -> changes.put(change.address(), change));
    }

    public Plan plan() {
        return plan;
    }

    public SortedSet<Address> addresses(String kind) {
        return plan.changes().stream()
                .map(Change::address)
                .filter(address -> address.kind().equals(kind))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns whether the plan covers a resource. A targeted plan covers only some. */
    public boolean covers(Address address) {
        return changes.containsKey(address);
    }

    public Change change(Address address) {
        return changes.getOrDefault(address, new Change.NoOp(address));
    }

    /** Returns the attributes of a resource before the apply, or none if the plan does not know them. */
    public Entries before(Address address) {
        Change change = change(address);
        return (change instanceof Change.NoOp ? spec(address) : change.valuesBefore()).orElse(Entries.NONE);
    }

    /** Returns what an update changes, or nothing for any other change. */
    public List<Difference> differences(Address address) {
        return change(address) instanceof Change.Update update ? update.differences() : List.of();
    }

    public boolean wasUnreachable(Address address) {
        return UNREACHABLE.equals(plan.fingerprints().get(address))
                || (address.is(Kinds.ENGINE) && silentHosts().contains(address.host()));
    }

    /** Returns only the silent hosts that stay, because a plan records no others. */
    public SortedSet<Address> silentHosts() {
        return new TreeSet<>(plan.omissions().silentHosts());
    }

    public SortedSet<Address> desiredAddresses(String kind) {
        return addresses(kind).stream()
                .filter(address -> plan.desired().containsKey(address))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    public Optional<Entries> spec(Address address) {
        return Optional.ofNullable(plan.desired().get(address)).map(Resource::spec);
    }

    public Observed observed(Address address) {
        Entries before = before(address);
        return before.entries().isEmpty() ? new Observed.Absent() : new Observed.Present(before, Entries.NONE);
    }

    public PlanEffects effects() {
        return effects;
    }
}
