package io.skep.cli.readback;

import io.skep.plans.core.model.Step;
import io.skep.plans.core.plan.graph.PlannedStep;
import io.skep.plans.effect.Effect;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.swarm.engineapi.document.ObjectNames;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The resources and hosts that some steps work on. It is taken mainly from the steps' addresses, so it also covers a
 * step that fails to declare an effect.
 *
 * @param resources the steps' addresses
 */
record Footprint(Set<Address> resources, SortedSet<Address> hosts) {

    /** The kinds whose steps can affect only the tasks of their own service, and no host. */
    private static final Set<String> SERVICE_KINDS = Set.of(Kinds.SERVICE, Kinds.SECRET, Kinds.CONFIG, Kinds.IMAGE);

    private static final Set<String> HOST_KINDS = Set.of(Kinds.HOST, Kinds.ENGINE, Kinds.NODE);

    static Footprint of(List<PlannedStep> steps) {
        Set<Address> resources = new HashSet<>();
        SortedSet<Address> hosts = new TreeSet<>();
        for (PlannedStep planned : steps) {
            Step step = planned.step();
            resources.add(step.address());
            if (!SERVICE_KINDS.contains(step.address().kind())) {
                // A provider's VM and the like act on a host whose address only their effects have.
                Stream.concat(
                                Stream.of(step.address(), step.target()),
                                planned.effects().stream().map(Effect::subject))
                        .filter(address -> HOST_KINDS.contains(address.kind()))
                        .forEach(address -> hosts.add(address.host()));
            }
        }
        return new Footprint(resources, hosts);
    }

    boolean hasOnlyServices() {
        return resources.stream()
                .map(Address::kind)
                .allMatch(kind -> SERVICE_KINDS.contains(kind) || Kinds.isPassive(kind));
    }

    /** Returns the resources of a kind, by their names in Docker. */
    Map<String, Address> byName(String kind) {
        Map<String, Address> named = new HashMap<>();
        resources.stream()
                .filter(address -> address.is(kind))
                .map(Address::withoutDeposedSuffix)
                .forEach(address -> named.put(ObjectNames.dockerName(address), address));
        return named;
    }
}
