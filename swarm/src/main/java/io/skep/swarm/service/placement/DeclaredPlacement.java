package io.skep.swarm.service.placement;

import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.NodeView;
import java.util.HashMap;
import java.util.Map;

/** Tells from a topology alone where its services may run. Not thread-safe. */
public final class DeclaredPlacement {
    private final Map<Address, NodeView> nodesByHost = new HashMap<>();
    private final Map<Constraint, Boolean> decidable = new HashMap<>();

    public DeclaredPlacement(Map<Address, Resource> resources) {
        resources.keySet().forEach(address -> {
            if (address.is(Kinds.NODE)) {
                nodesByHost.put(address.host(), NodeAttributes.declared(resources, address));
            }
        });
    }

    /** Returns whether a host is a node that the service's constraints do not rule out. */
    public boolean mayRunOn(Entries service, Address host) {
        NodeView node = nodesByHost.get(host);
        return node != null
                && Placement.of(service).retaining(this::isDecidable).satisfiesConstraints(node);
    }

    /** A constraint that no declared node satisfies is about something else, such as a label that another tool sets. */
    private boolean isDecidable(Constraint constraint) {
        return decidable.computeIfAbsent(
                constraint, _ -> nodesByHost.values().stream().anyMatch(constraint::mustMatch));
    }
}
