package io.skep.plans.core.config;

import io.skep.plans.core.model.Resource;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.resource.Address;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Adds to a topology the resources, defaults or dependencies that follow from several of its blocks together. */
public interface Implication {

    /** Returns the completed topology, and reports the blocks that do not fit together. */
    Topology addTo(Topology topology, Diagnostics diagnostics);

    /** Returns an implication that cannot fail, and edits a copy of the resources. */
    static Implication editing(Consumer<SortedMap<Address, Resource>> edit) {
        return (topology, _) -> {
            SortedMap<Address, Resource> resources = new TreeMap<>(topology.resources());
            edit.accept(resources);
            return topology.with(resources);
        };
    }
}
