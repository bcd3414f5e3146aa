package io.skep.cli.view.brief;

import io.skep.cli.impact.ShippedResources;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanIndex;
import io.skep.plans.effect.Effect;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The changes that the default view speaks of: those of what the user wrote. It leaves out the resources that skep adds for itself,
 * and what only follows from a change to the same host. Whatever those interrupt or lose is still in the impact.
 */
public final class ShownChanges {

    /** The kinds that a host's nested blocks declare. */
    private static final Set<String> PARTS_OF_HOST = Set.of(Kinds.ENGINE, Kinds.NODE, Kinds.FIREWALL);

    private final Plan plan;
    private final PlanIndex index;
    private final ShippedResources modules;
    private final List<Change> listed;

    public ShownChanges(Plan plan, ResourceTypes types) {
        this.plan = plan;
        this.index = new PlanIndex(plan);
        this.modules = new ShippedResources(index);
        DerivedResources derived = new DerivedResources(new WrittenValues(types));
        List<Change> own = plan.changes().stream()
                .filter(change -> !derived.includes(change) && !followsFromItsHost(change))
                .toList();
        this.listed = own.stream().anyMatch(this::isNews) ? own : plan.changes();
    }

    /** Returns the changes to list. If skep's own resources are all that changes, these are listed. */
    public List<Change> listed() {
        return listed;
    }

    /** Returns one change for each block to count. A new host counts once with its nested blocks, and so does a shipped module. */
    public List<Change> counted() {
        Set<Address> seenModules = new HashSet<>();
        List<Change> counted = new ArrayList<>();
        for (Change change : listed) {
            boolean isFurtherMember = wholeModuleOf(change)
                    .map(module -> !seenModules.add(module))
                    .orElse(false);
            if (!isFurtherMember && !isCreatedWithOuterBlock(change)) {
                counted.add(change);
            }
        }
        return counted;
    }

    /** Returns the resources that change, and are not counted. */
    public List<Address> uncounted() {
        Set<Address> counted = counted().stream().map(Change::address).collect(Collectors.toSet());
        return plan.changes().stream()
                .filter(change -> !(change instanceof Change.NoOp))
                .map(Change::address)
                .filter(address -> !counted.contains(address))
                .toList();
    }

    /** Returns the shipped module of a resource that is created or destroyed, if the same happens to all of that module. */
    public Optional<Address> wholeModuleOf(Change change) {
        if (!(change instanceof Change.Create || change instanceof Change.Delete)) {
            return Optional.empty();
        }
        return modules.moduleOf(change.address())
                .filter(module -> plan.changes().stream()
                        .filter(other -> other.address().isInModule(module.toString()))
                        .filter(other -> !NewModules.takesOverSetting(other))
                        .allMatch(change.getClass()::isInstance));
    }

    /** Returns whether a change is worth showing: it has an action, or its resource is moved or imported. */
    public boolean isNews(Change change) {
        return !change.address().is(Kinds.PROVIDER)
                && (!(change instanceof Change.NoOp)
                        || plan.metadata().imports().containsKey(change.address())
                        || plan.metadata().moves().containsKey(change.address()));
    }

    private boolean isCreatedWithOuterBlock(Change change) {
        Address address = change.address();
        String outerKind = address.is(Kinds.BACKUP) ? Kinds.VOLUME : Kinds.HOST;
        return change instanceof Change.Create
                && (address.is(Kinds.BACKUP) || PARTS_OF_HOST.contains(address.kind()))
                && index.change(address.as(outerKind)) instanceof Change.Create;
    }

    /** On a server that stays, the end of its firewall or its membership is news. */
    private boolean followsFromItsHost(Change change) {
        Address address = change.address();
        if (!PARTS_OF_HOST.contains(address.kind())) {
            return false;
        }
        boolean losesMachine = index.effects().has(address.host(), Effect.DeletesMachine.class);
        return switch (change) {
            case Change.Delete _ -> losesMachine && index.change(address.host()) instanceof Change.Delete;
            case Change.Replace replace ->
                losesMachine
                        && index.change(address.host()) instanceof Change.Replace
                        && areInduced(replace.differences());
            case Change.Update update ->
                address.is(Kinds.NODE)
                        && index.change(address.engine()) instanceof Change.Update
                        && areInduced(update.differences());
            case Change.NoOp _, Change.Create _, Change.Forget _ -> false;
        };
    }

    private static boolean areInduced(List<Difference> differences) {
        return !differences.isEmpty()
                && differences.stream()
                        .allMatch(difference -> difference.inducedBy().isPresent());
    }
}
