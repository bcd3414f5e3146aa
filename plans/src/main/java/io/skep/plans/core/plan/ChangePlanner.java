package io.skep.plans.core.plan;

import io.skep.plans.core.config.Directives;
import io.skep.plans.core.diff.IgnoreChanges;
import io.skep.plans.core.diff.PlanInputs;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.Lifecycle;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.runtime.DeferredValues;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Text;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides on the change of every resource, each after what it needs. Four rules go beyond comparing:
 *
 * <ul>
 *   <li>What needs something that is changed may have to follow, though nothing differs yet: its kind knows.
 *   <li>What needs something that is made anew is made anew with it, for it must be gone before.
 *   <li>What an earlier run began and did not finish is changed again even where no difference is seen: an act may have parts one cannot see.
 *   <li>What cannot be reached is an error, unless something it needs is changed by this plan, which may be why: then it is made
 *       again with it where it was not settled, and is left for the next plan where it was. It is an error all the same where it would go on
 *       while what it needs is made anew: that takes somebody who sees to it.
 * </ul>
 */
final class ChangePlanner {
    private final PlanInputs situation;
    private final SortedMap<Address, Change> changes = new TreeMap<>();
    private final Map<Address, Entries> specs = new HashMap<>();
    private final SortedMap<Address, Diagnostic> problems = new TreeMap<>();
    private final Set<Address> remade = new HashSet<>();
    private final Set<Address> unclear = new HashSet<>();
    private final SortedSet<Address> replaced;
    private final DeferredValues resolution;

    ChangePlanner(PlanInputs situation) {
        this.situation = situation;
        this.replaced =
                AddressMatcher.by(situation.options().replaces(), "replace", situation.addresses(), new Diagnostics());
        this.resolution = new DeferredValues(situation.resolving(), this::stableOutputs);
    }

    /** Decides on all of them; {@code order} has what is wanted, each after what it needs. */
    void decide(List<Address> order) {
        for (Address address : order) {
            situation.wanted(address).ifPresent(resource -> {
                Entries spec = kept(address, resolution.known(resource.spec()));
                specs.put(address, spec);
                Change change = situation.imported(address).isPresent()
                        ? imported(address, spec, resource)
                        : wanted(address, spec, resource);
                changes.put(address, change);
                guard(address, change);
            });
        }
        situation.state().resources().forEach((address, recorded) -> {
            if (situation.wanted(address).isEmpty()) {
                Change change = unwanted(address, recorded);
                changes.put(address, change);
                guard(address, change);
            }
        });
    }

    /** What is wanted, with what is to be left as it is. */
    private Entries kept(Address address, Entries spec) {
        Lifecycle lifecycle = situation.directions().lifecycle(address);
        boolean there = situation.recorded(address).isPresent()
                || situation.imported(address).isPresent();
        return there && situation.seen(address, spec) instanceof Observed.Present(Entries values, var _)
                ? IgnoreChanges.kept(lifecycle, spec, situation.recordedSpec(address), values)
                : spec;
    }

    private void guard(Address address, Change change) {
        new LifecycleGuard(situation.types(), situation.directions().lifecycle(address), resolution)
                .refuses(change)
                .ifPresent(problem -> problems.put(address, problem));
    }

    /** One change for each resource. */
    SortedMap<Address, Change> all() {
        return changes;
    }

    /** The wanted specs, with every later value that is known already. */
    Map<Address, Entries> specs() {
        return specs;
    }

    /** What is wrong with resources, or to be said of them. */
    SortedMap<Address, Diagnostic> problems() {
        return problems;
    }

    private Change wanted(Address address, Entries spec, Resource resource) {
        boolean shaken = !Collections.disjoint(remade, resource.needs());
        return switch (situation.seen(address, spec)) {
            case Observed.Present(Entries values, var _) -> present(address, spec, values, resource);
            case Observed.Absent _ -> {
                if (shaken) {
                    remade.add(address);
                }
                yield new Change.Create(address, spec, false);
            }
            case Observed.Unreachable(String why) -> unreachable(address, spec, why, resource);
            case Observed.Foreign(String why) -> {
                problems.put(
                        address,
                        Diagnostic.error(
                                        "Something else bears this name",
                                        address + " (" + resource.place() + ") is there already and is not ours: " + why
                                                + ".")
                                .withHint(
                                        "If skep created it and the state was lost, run `skep orphans` to list such hosts and `skep recover` to"
                                                + " restore the state. Otherwise, give it another name in the topology or remove the other one."));
                yield new Change.NoOp(address);
            }
        };
    }

    private Change imported(Address address, Entries spec, Resource resource) {
        String id = situation.imported(address).orElse("");
        return switch (situation.seen(address, spec)) {
            case Observed.Present(Entries values, var _) -> present(address, spec, values, resource);
            case Observed.Absent _ -> unimported(address, id, "there is no such " + address.kind());
            case Observed.Foreign(String why) -> unimported(address, id, why);
            case Observed.Unreachable(String why) -> unimported(address, id, why);
        };
    }

    private Change unimported(Address address, String id, String why) {
        problems.put(
                address,
                Diagnostic.error("Cannot be imported", "\"" + id + "\" cannot become " + address + ": " + why + "."));
        return new Change.NoOp(address);
    }

    private Change present(Address address, Entries spec, Entries values, Resource resource) {
        Lifecycle lifecycle = situation.directions().lifecycle(address);
        List<Difference> differences = new ArrayList<>(situation
                .differ()
                .differences(situation.types().of(address).schema(), spec, situation.recordedSpec(address), values));
        differences.removeIf(each -> IgnoreChanges.covers(lifecycle, each));
        boolean unfit = differences.stream().anyMatch(Difference::replaces);
        List<Address> below = resource.needs().stream().filter(remade::contains).toList();
        if (!situation.types().of(address).outlives(resource.needs())) {
            below.forEach(need -> differences.add(remade(need)));
        }
        addFollowing(differences, spec, resource);
        Optional<Change.Cause> cause = unfit
                ? Optional.of(Change.Cause.DIFFERENCES)
                : differences.stream().anyMatch(Difference::replaces)
                        ? Optional.of(Change.Cause.NEEDS)
                        : asked(address, lifecycle);
        if (cause.isPresent()) {
            ResourceType type = situation.types().of(address);
            boolean first = lifecycle.createFirst()
                    || (type.madeFirst()
                            && cause.get() != Change.Cause.NEEDS
                            && type.alone(address, values, spec).isEmpty());
            if (!first) {
                remade.add(address);
            }
            return new Change.Replace(address, values, spec, differences, first, cause.get());
        }
        if (situation.types().of(address).unfinished(values)) {
            return new Change.Create(address, spec, true);
        }
        ResourceStatus otherwise = situation.imported(address).isPresent() ? ResourceStatus.SETTLED : ResourceStatus.MAKING;
        return switch (situation.recorded(address).map(ResourceState::progress).orElse(otherwise)) {
            case MAKING, REMOVING -> new Change.Create(address, spec, true);
            case CHANGING -> new Change.Update(address, values, spec, differences);
            case SETTLED ->
                differences.isEmpty()
                        ? new Change.NoOp(address)
                        : new Change.Update(address, values, spec, differences);
        };
    }

    private void addFollowing(List<Difference> differences, Entries spec, Resource resource) {
        for (Address need : resource.needs()) {
            Change change = changes.getOrDefault(need, new Change.NoOp(need));
            for (Difference each : situation.types().of(resource.address()).following(spec, change)) {
                if (differences.stream().noneMatch(there -> there.path().equals(each.path()))) {
                    differences.add(each);
                }
            }
        }
    }

    private Optional<Change.Cause> asked(Address address, Lifecycle lifecycle) {
        if (replaced.contains(address)) {
            return Optional.of(Change.Cause.REQUESTED);
        }
        boolean triggered =
                lifecycle.triggers().stream().anyMatch(trigger -> changed(trigger, changes.get(trigger.address())));
        return triggered ? Optional.of(Change.Cause.TRIGGERED) : Optional.empty();
    }

    private static boolean changed(Lifecycle.Trigger trigger, @Nullable Change change) {
        List<Difference> differences = switch (change) {
            case Change.Update update -> update.differences();
            case Change.Replace replace -> replace.differences();
            case Change.NoOp _, Change.Create _, Change.Delete _, Change.Forget _ -> List.of();
            case null -> List.of();
        };
        boolean whole =
                trigger.path().isEmpty() && (change instanceof Change.Update || change instanceof Change.Replace);
        return whole
                || differences.stream()
                        .anyMatch(each -> IgnoreChanges.under(each.path(), trigger.path())
                                || IgnoreChanges.under(trigger.path(), each.path()));
    }

    private static Difference remade(Address need) {
        return new Difference("needs", new Text(need.toString()), new Text(need + " made anew"), true);
    }

    private Change unreachable(Address address, Entries spec, String why, Resource resource) {
        boolean baseChanges = resource.needs().stream()
                .anyMatch(need -> unclear.contains(need)
                        || !(changes.getOrDefault(need, new Change.NoOp(need)) instanceof Change.NoOp));
        boolean told = resource.needs().stream().anyMatch(need -> problems.containsKey(need));
        ResourceStatus progress = situation.recorded(address).map(ResourceState::progress).orElse(ResourceStatus.MAKING);
        // What was never made may wait for a host that still boots: its steps wait for it, and say so when it never
        // comes.
        if (!baseChanges && progress != ResourceStatus.MAKING) {
            if (!told) {
                problems.put(address, unreachable(address, why, resource));
            } else {
                problems.put(address, Diagnostic.error("Cannot be reached", address + " neither: " + why + "."));
            }
            return new Change.NoOp(address);
        }
        boolean remadeBelow = resource.needs().stream().anyMatch(remade::contains);
        if (remadeBelow
                && progress != ResourceStatus.MAKING
                && situation.types().of(address).outlives(resource.needs())) {
            problems.put(address, unreachable(address, why, resource));
            return new Change.NoOp(address);
        }
        unclear.add(address);
        if (progress == ResourceStatus.CHANGING && !remadeBelow) {
            return new Change.Update(address, situation.recordedSpec(address), spec, List.of());
        } else if (progress == ResourceStatus.SETTLED && !remadeBelow) {
            problems.put(address, unclear(address, why));
            return new Change.NoOp(address);
        }
        if (remadeBelow) {
            remade.add(address);
        }
        boolean begun = situation.recorded(address).isPresent();
        return new Change.Create(address, spec, begun && !remadeBelow);
    }

    private static Diagnostic unreachable(Address address, String why, Resource resource) {
        return Diagnostic.error("Cannot be reached", address + " (" + resource.place() + "): " + why + ".")
                .withHint("Mend the connection and run plan again, or take it out of the topology to remove it.");
    }

    private static Diagnostic unclear(Address address, String why) {
        String detail = address + " cannot be reached yet: " + why
                + ". What it needs is changed by this plan; run plan again after it.";
        return Diagnostic.warning("Not looked at", detail);
    }

    private Change unwanted(Address address, ResourceState recorded) {
        Optional<Directives.Removal> removal = situation.directions().removals().stream()
                .filter(each -> !each.destroy() && each.from().covers(address))
                .findFirst();
        if (removal.isPresent() && !situation.options().destroy()) {
            return new Change.Forget(
                    address, "a removed block says so, at " + removal.get().place());
        }
        if (address.isFormer()) {
            return formerOne(address, recorded);
        }
        String reason = situation.options().destroy() ? "everything is taken down" : "the topology no longer names it";
        return switch (situation.seen(address)) {
            case Observed.Present(Entries values, var _) -> new Change.Delete(address, values, reason);
            case Observed.Absent(String left) -> gone(address, recorded, left);
            case Observed.Foreign(String why) -> new Change.Forget(address, "its name belongs to something else: " + why);
            case Observed.Unreachable(String why) ->
                situation.options().giveUp()
                        ? new Change.Forget(address, "given up, for it cannot be reached: " + why)
                        : new Change.Delete(
                                address,
                                recorded.spec(),
                                reason + "; it cannot be reached now: " + why
                                        + " (-forget-unreachable gives it up and leaves behind what is there)");
        };
    }

    private Change formerOne(Address address, ResourceState recorded) {
        return switch (situation.seen(address)) {
            case Observed.Present(Entries values, var _) -> Change.Delete.ofFormer(address, values);
            case Observed.Absent(String left) -> gone(address, recorded, left);
            case Observed.Foreign(String why) -> new Change.Forget(address, "its name belongs to something else: " + why);
            case Observed.Unreachable _ -> Change.Delete.ofFormer(address, recorded.spec());
        };
    }

    private static Change gone(Address address, ResourceState recorded, String left) {
        return left.isEmpty()
                ? new Change.Forget(address, "it is gone already")
                : new Change.Delete(address, recorded.spec(), "it is gone already, and " + left + " is left");
    }

    /** Outputs that this plan does not put in doubt. */
    private Entries stableOutputs(Address address) {
        return Optional.ofNullable(changes.get(address))
                .filter(change -> change instanceof Change.NoOp || change instanceof Change.Update)
                .map(_ -> situation.outputs(address))
                .orElse(Entries.NONE);
    }

    /** A value with every part that this plan leaves known. */
    Value known(Value value) {
        return resolution.known(value);
    }
}
