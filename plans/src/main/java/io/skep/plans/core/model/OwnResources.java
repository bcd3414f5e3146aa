package io.skep.plans.core.model;

import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Finds the providers' resources that belong to one host, such as its VM, and so change in that host's turn. */
public final class OwnResources {
    private OwnResources() {}

    /** Returns the providers' resources on which exactly one host depends. */
    public static Set<Address> ofHosts(Collection<Resource> resources) {
        Map<Address, Long> hosts = resources.stream()
                .filter(resource -> resource.address().is(Kinds.HOST))
                .flatMap(host -> host.dependencies().stream())
                .filter(dependency -> Kinds.isProviderResource(dependency.kind()))
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
        return hosts.entrySet().stream()
                .filter(entry -> entry.getValue() == 1)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
