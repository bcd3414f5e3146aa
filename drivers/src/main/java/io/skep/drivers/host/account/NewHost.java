package io.skep.drivers.host.account;

import io.skep.drivers.PendingInputs;
import io.skep.drivers.PendingInputs.PendingResource;
import io.skep.drivers.host.HostSpec;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A host for which a plan creates a machine.
 *
 * @param predecessor the host whose machine is deleted first, because this one replaces it or takes its name
 * @param awaited the providers' resources that the apply creates or changes before this host, which depends on them
 * @param planned all that the apply creates or changes
 */
record NewHost(
        Address address,
        HostSpec spec,
        Optional<HostSpec> predecessor,
        Set<PendingResource> awaited,
        Set<PendingResource> planned) {

    /**
     * Returns the hosts that get a new machine. A host whose interrupted creation is resumed has its machine already.
     */
    static List<NewHost> among(List<Change> changes, Map<Address, Resource> desired) {
        List<Change> hostChanges = changes.stream()
                .filter(change -> change.address().is(Kinds.HOST))
                .toList();
        Map<String, HostSpec> deletedByName = new HashMap<>();
        for (Change change : hostChanges) {
            deletedBy(change).ifPresent(old -> deletedByName.put(old.name(), old));
        }
        Map<Address, PendingResource> pending = pendingResources(changes);
        Set<PendingResource> planned = Set.copyOf(pending.values());
        List<NewHost> hosts = new ArrayList<>();
        for (Change change : hostChanges) {
            Address address = change.address();
            if (change instanceof Change.Replace replace) {
                HostSpec spec = HostSpec.of(address, replace.after());
                hosts.add(new NewHost(address, spec, deletedBy(change), awaitedBy(address, desired, pending), planned));
            } else if (change instanceof Change.Create create && !create.resumed()) {
                HostSpec spec = HostSpec.of(address, create.after());
                Optional<HostSpec> namesake = Optional.ofNullable(deletedByName.get(spec.name()));
                hosts.add(new NewHost(address, spec, namesake, awaitedBy(address, desired, pending), planned));
            }
        }
        return hosts;
    }

    private static Map<Address, PendingResource> pendingResources(List<Change> changes) {
        Map<Address, PendingResource> pending = new HashMap<>();
        for (Change change : changes) {
            String type = change.address().kind();
            if (Kinds.isProviderResource(type)) {
                plannedNames(change)
                        .ifPresent(names -> pending.put(change.address(), new PendingResource(type, names)));
            }
        }
        return pending;
    }

    /** Returns the names of an object that a change provides. An update counts because it may rename one. */
    private static Optional<Set<String>> plannedNames(Change change) {
        return switch (change) {
            case Change.Create create -> Optional.of(namesIn(create.after()));
            case Change.Replace replace -> Optional.of(namesIn(replace.after()));
            case Change.Update update -> Optional.of(namesIn(update.after())).filter(names -> !names.isEmpty());
            case Change.Delete _, Change.Forget _, Change.NoOp _ -> Optional.empty();
        };
    }

    private static Set<String> namesIn(Entries attributes) {
        return attributes.entries().keySet().stream()
                .filter(attribute -> attribute.matches("name|family|.*_name"))
                .flatMap(attribute -> Values.textOf(attributes, attribute).stream())
                .collect(Collectors.toSet());
    }

    private static Set<PendingResource> awaitedBy(
            Address host, Map<Address, Resource> desired, Map<Address, PendingResource> pending) {
        Set<Address> dependencies = new HashSet<>();
        if (!pending.isEmpty()) {
            addDependencies(host, desired, dependencies);
        }
        return dependencies.stream()
                .filter(pending::containsKey)
                .map(pending::get)
                .collect(Collectors.toSet());
    }

    private static void addDependencies(Address address, Map<Address, Resource> desired, Set<Address> reached) {
        Resource resource = desired.get(address);
        if (resource == null) {
            return;
        }
        for (Address dependency : resource.dependencies()) {
            if (reached.add(dependency)) {
                addDependencies(dependency, desired, reached);
            }
        }
    }

    /** Returns what this host gets during the apply, if these resources exist by then. */
    PendingInputs pending(Set<PendingResource> resources) {
        Set<String> unknown = new HashSet<>(spec.settings().entries().keySet());
        unknown.removeAll(spec.knownSettings().entries().keySet());
        return new PendingInputs(unknown, resources);
    }

    /** Returns the host that a change deletes, if any. */
    static Optional<HostSpec> deletedBy(Change change) {
        return switch (change) {
            case Change.Delete delete -> Optional.of(HostSpec.of(change.address(), delete.before()));
            case Change.Replace replace ->
                replace.forgetsOld() ? Optional.empty() : Optional.of(HostSpec.of(change.address(), replace.before()));
            case Change.Create _, Change.Update _, Change.Forget _, Change.NoOp _ -> Optional.empty();
        };
    }
}
