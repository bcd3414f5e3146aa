package io.skep.plans.core.plan.selection;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.ImpliedPackage;
import io.skep.plans.core.deferral.OmittedDependents;
import io.skep.plans.core.diff.PlanInputs;
import io.skep.plans.core.model.Capabilities.Diffing;
import io.skep.plans.core.model.Capabilities.Sequencing;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.ResourceType.Coupling;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.image.ArchiveLoads;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Traversal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Selects the resources that a plan covers.
 *
 * <p>With {@code -target}, the plan covers the targets and their dependencies. If it destroys or replaces one of these
 * resources, it also covers the dependents that cannot outlive that resource (guarantee 20). If it covers a service
 * with a preloaded image, it also covers the engines that must load the image's archive.
 *
 * <p>With {@code -exclude}, the plan covers everything but the excluded resources and their dependents. It also leaves
 * out each dependency of those resources that it would otherwise destroy.
 */
public final class TargetSelection {

    private static final Address DATA_PATH_TUNNELS = Address.of(Kinds.WIREGUARD, "skep-swarm");
    private static final String FIREWALL = "firewall";
    private static final String FIREWALL_MEMBER = "firewall_member";

    private final PlanInputs inputs;
    private final SortedMap<Address, Change> changes;
    private final SortedSet<Address> allAddresses;
    private final SortedMap<Address, SortedSet<Address>> dependents = new TreeMap<>();

    private TargetSelection(PlanInputs inputs, SortedMap<Address, Change> changes) {
        this.inputs = inputs;
        this.changes = changes;
        this.allAddresses = inputs.addresses();
        inputs.desired()
                .forEach((address, resource) ->
                        resource.dependencies().forEach(dependency -> addDependent(address, dependency)));
        inputs.state()
                .resources()
                .forEach((address, stored) ->
                        stored.dependencies().forEach(dependency -> addDependent(address, dependency)));
    }

    private void addDependent(Address address, Address dependency) {
        dependents.computeIfAbsent(dependency, _ -> new TreeSet<>()).add(address);
    }

    /**
     * Returns the selected resources, which are all of them if the options name none. Reports an error for a pattern
     * that matches nothing.
     *
     * @param preloaded the services whose image a node may preload
     */
    public static SortedSet<Address> select(
            PlanInputs inputs,
            BlockOwners owners,
            SortedMap<Address, Change> changes,
            Set<Address> preloaded,
            Diagnostics diagnostics) {
        SortedSet<Address> allAddresses = inputs.addresses();
        PlanOptions options = inputs.options();
        SortedSet<Address> targets = match(inputs, owners, options.targets(), "target", diagnostics);
        SortedSet<Address> excluded = match(inputs, owners, options.excludes(), "exclude", diagnostics);
        SortedSet<Address> selected = allAddresses;
        if (!options.targets().isEmpty() && !options.excludes().isEmpty()) {
            diagnostics.add(Diagnostic.error(
                    "Incompatible -target and -exclude options",
                    "-target cannot be combined with -exclude. Use only one of them."));
        } else if (!options.targets().isEmpty()) {
            selected = new TargetSelection(inputs, changes).expandTargetsWithLoads(targets, preloaded);
        } else if (!options.excludes().isEmpty()) {
            selected = new TargetSelection(inputs, changes).allExcept(excluded);
        }
        checkReplacementsSelected(
                AddressMatcher.match(options.replaces(), "replace", allAddresses, diagnostics), selected, diagnostics);
        if (options.isPartial() && !options.isStateOnly()) {
            new OmittedDependents(inputs, changes, selected).warning().ifPresent(diagnostics::add);
        }
        return selected;
    }

    /**
     * Returns the resources that the patterns of {@code -target} or {@code -exclude} match.
     *
     * <p>A stack is not a resource itself. So the address of a stack, or of its module, matches the resources that the
     * stack declares or used to declare. If it is uncertain whether a resource belongs to the stack, {@code -exclude}
     * matches the resource and {@code -target} does not.
     */
    public static SortedSet<Address> match(
            PlanInputs inputs, BlockOwners owners, List<String> patterns, String option, Diagnostics diagnostics) {
        if (patterns.isEmpty()) {
            return new TreeSet<>();
        }
        SortedMap<Address, List<Address>> members = new TreeMap<>();
        for (Address address : inputs.addresses()) {
            Stream<Address> stacks = owners.claims(address).stream()
                    .filter(claim -> claim.block().type() instanceof BlockType.Generating
                            && (claim.certain() || option.equals("exclude")))
                    .map(BlockOwners.Claim::instance);
            Stream.of(Stream.of(address), stacks, owners.storedOwner(address).stream())
                    .flatMap(names -> names)
                    .forEach(name -> members.computeIfAbsent(name, _ -> new ArrayList<>())
                            .add(address));
        }
        members.keySet().retainAll(AddressMatcher.match(patterns, option, members.keySet(), diagnostics));
        return members.values().stream().flatMap(List::stream).collect(Collectors.toCollection(TreeSet::new));
    }

    private static void checkReplacementsSelected(
            SortedSet<Address> replaced, SortedSet<Address> selected, Diagnostics diagnostics) {
        for (Address address : replaced) {
            if (!selected.contains(address)) {
                diagnostics.add(Diagnostic.error(
                        "Resource to replace is not in the plan",
                        "-replace names " + address + ", but -target or -exclude leaves it out of the plan."));
            }
        }
    }

    /**
     * Expands the targets, and adds the engines that must load image archives for a selected service. An engine is
     * added only if loading archives is its only change and it needs no other unselected change. Otherwise the engine
     * might restart without a drain.
     */
    private SortedSet<Address> expandTargetsWithLoads(Collection<Address> targets, Set<Address> preloaded) {
        SortedSet<Address> selected = expandTargets(targets);
        if (Collections.disjoint(selected, preloaded)) {
            return selected;
        }
        for (Change.Update engine : loadingEngines(inputs, changes)) {
            SortedSet<Address> needed = expandTargets(List.of(engine.address()));
            if (engine.differences().stream().allMatch(ArchiveLoads::resolve)
                    && needed.stream()
                            .filter(address -> !address.equals(engine.address()) && !address.is(Kinds.ARCHIVE))
                            .allMatch(address ->
                                    selected.contains(address) || changes.get(address) instanceof Change.NoOp)) {
                selected.addAll(needed);
            }
        }
        return selected;
    }

    /** Returns the updates that change the archives of a swarm node's engine. */
    private static List<Change.Update> loadingEngines(PlanInputs inputs, SortedMap<Address, Change> changes) {
        return changes.values().stream()
                .flatMap(change -> change instanceof Change.Update update ? Stream.of(update) : Stream.empty())
                .filter(update -> ArchiveLoads.arePartOf(update)
                        && inputs.stored(update.address().node()).isPresent())
                .toList();
    }

    private SortedSet<Address> expandTargets(Collection<Address> targets) {
        Deque<Address> queue = new ArrayDeque<>(targets);
        TreeSet<Address> selected = new TreeSet<>();
        while (!queue.isEmpty()) {
            Address address = queue.remove();
            if (allAddresses.contains(address) && !inputs.held().contains(address) && selected.add(address)) {
                inputs.desired(address).ifPresent(resource -> queue.addAll(resource.dependencies()));
                if (isRemoved(address) && !dependentsOutlive(address)) {
                    dependents.getOrDefault(address, new TreeSet<>()).stream()
                            .filter(dependent -> goesWith(dependent, address))
                            .forEach(queue::add);
                }
                // Select a volume's backup along with the volume. Both come from one block, and if the volume moved
                // alone, the backup would fail on the old host.
                if (address.is(Kinds.VOLUME)
                        && (targets.contains(address) || !(changes.get(address) instanceof Change.NoOp))) {
                    queue.add(address.as(Kinds.BACKUP));
                }
                queue.addAll(portOpeners(address));
                queue.addAll(newTunnels(address));
            }
        }
        if (selected.stream()
                .anyMatch(address -> address.is(Kinds.VOLUME) && changes.get(address) instanceof Change.Update)) {
            allAddresses.stream()
                    .filter(address -> installsRsync(address, selected))
                    .toList()
                    .forEach(selected::add);
        }

        return selected;
    }

    /**
     * Returns what a change needs so that the nodes reach each other. Firewalls admit a node only through its member, and
     * neither depends on the other.
     */
    private List<Address> portOpeners(Address address) {
        Change change = changes.getOrDefault(address, new Change.NoOp(address));
        if (address.is(Kinds.NODE) && change.builds()) {
            Address firewall = address.as(FIREWALL);
            if (!(change instanceof Change.Update) && changes.containsKey(address.as(Kinds.SWARM_FIREWALL))) {
                return List.of(address.as(FIREWALL_MEMBER), address.as(Kinds.SWARM_FIREWALL));
            }
            boolean mayOpenPorts = !(change instanceof Change.Update) && changes.get(firewall) instanceof Change.Update;
            return mayOpenPorts ? List.of(address.as(FIREWALL_MEMBER), firewall) : List.of(address.as(FIREWALL_MEMBER));
        } else if ((address.is(FIREWALL) || address.is(Kinds.SWARM_FIREWALL)) && change instanceof Change.Create) {
            return inputs.desired().keySet().stream()
                    .filter(member -> member.is(FIREWALL_MEMBER)
                            && changes.get(member) instanceof Change.Create
                            && inputs.stored(member.node()).isPresent())
                    .toList();
        }
        return List.of();
    }

    /** Returns the tunnels that encrypt a new node's or network's traffic. It cannot depend on those of silent hosts. */
    private List<Address> newTunnels(Address address) {
        return (address.is(Kinds.NODE) || address.is(Kinds.NETWORK)) && changes.get(address) instanceof Change.Create
                ? Address.ofKind(changes, Kinds.WIREGUARD).values().stream()
                        .filter(change -> change instanceof Change.Create
                                && change.address().block().equals(DATA_PATH_TUNNELS))
                        .map(Change::address)
                        .toList()
                : List.of();
    }

    /**
     * Returns whether a resource installs rsync and needs no change outside the selection. Moving a volume needs rsync
     * on each node that the data passes through. The volume does not depend on those packages, so they must be selected
     * separately.
     */
    private boolean installsRsync(Address address, SortedSet<Address> selected) {
        return address.block().equals(ImpliedPackage.RSYNC.address())
                && changes.get(address) instanceof Change.Create
                && needsNoOtherChange(address, selected);
    }

    private boolean needsNoOtherChange(Address address, Set<Address> selected) {
        return inputs.desired(address).stream()
                .flatMap(resource -> resource.dependencies().stream())
                .allMatch(needed -> selected.contains(needed) || changes.get(needed) instanceof Change.NoOp);
    }

    /** Selects everything but the excluded resources. Their dependencies may still be updated, but not destroyed. */
    private SortedSet<Address> allExcept(Collection<Address> excluded) {
        TreeSet<Address> selected = new TreeSet<>(allAddresses);
        selected.removeAll(Traversal.from(
                excluded,
                address -> Stream.concat(
                                dependents.getOrDefault(address, new TreeSet<>()).stream(),
                                inputs.state().dependencies(address).stream().filter(this::isRemoved))
                        .toList()));
        return selected;
    }

    /** Returns whether a dependent must be in the plan that destroys or replaces one of its dependencies. */
    private boolean goesWith(Address dependent, Address dependency) {
        if (!(changes.get(dependent) instanceof Change.Replace replace)) {
            // A dependent that is removed anyway goes along, except a provider's resource whose dependency is only
            // replaced.
            return isRemoved(dependent)
                    && !(Kinds.isFromProvider(dependent.kind()) && changes.get(dependency) instanceof Change.Replace);
        }
        // A dependent that is replaced goes along only if this dependency forces its replacement.
        ResourceType type = inputs.types().of(dependent);
        Stream<Resource> stored = inputs.stored(dependent).stream().map(ResourceState::toResource);
        return Stream.concat(inputs.desired(dependent).stream(), stored)
                        .anyMatch(resource -> type.coupling(resource, dependency) == Coupling.REPLACED)
                || Diffing.of(type)
                        .inducedDifferences(replace.after(), Objects.requireNonNull(changes.get(dependency)))
                        .stream()
                        .anyMatch(Difference::forcesReplacement);
    }

    /** Returns whether the dependents of a resource can stay while the resource is destroyed or replaced. */
    private boolean dependentsOutlive(Address address) {
        return !(changes.get(address) instanceof Change.Forget)
                && !Sequencing.of(inputs.types().of(address)).replacesDependents();
    }

    private boolean isRemoved(Address address) {
        return switch (changes.getOrDefault(address, new Change.NoOp(address))) {
            case Change.Delete _, Change.Replace _, Change.Forget _ -> true;
            case Change.NoOp _, Change.Create _, Change.Update _ -> false;
        };
    }
}
