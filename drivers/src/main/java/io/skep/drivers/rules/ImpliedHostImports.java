package io.skep.drivers.rules;

import io.skep.drivers.host.BackingVm;
import io.skep.plans.core.config.Directives.Import;
import io.skep.plans.core.config.Topology;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import java.util.TreeMap;

/**
 * Adds an import for a host on a provider's VM, if the topology imports that host's engine or node. Otherwise the plan
 * would treat the host as new, and could restart the VM without draining its node.
 */
public final class ImpliedHostImports {
    private ImpliedHostImports() {}

    public static Topology add(Topology topology) {
        TreeMap<Address, Import> imports = new TreeMap<>(topology.directives().imports());
        topology.directives().imports().forEach((address, declared) -> {
            if ((address.is(Kinds.ENGINE) || address.is(Kinds.NODE))
                    && topology.resources().containsKey(address.host())) {
                BackingVm.of(topology.spec(address.host()))
                        .ifPresent(vm -> imports.putIfAbsent(
                                address.host(), new Import(vm.resource().toString(), declared.location())));
            }
        });
        return topology.with(topology.directives().withImports(imports));
    }
}
