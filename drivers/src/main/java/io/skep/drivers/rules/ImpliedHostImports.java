package io.skep.drivers.rules;

import io.skep.drivers.host.BackingVm;
import io.skep.plans.core.config.Directives.Import;
import io.skep.plans.core.config.Topology;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import java.util.TreeMap;

/**
 * Imports the host of a provider's VM with its engine or its node. A host that was only created on that VM would not count as
 * running, so nothing would drain its node before the same plan restarts the VM.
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
