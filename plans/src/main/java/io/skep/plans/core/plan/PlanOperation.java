package io.skep.plans.core.plan;

import io.skep.plans.core.config.Topology;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.refresh.Refresher;
import io.skep.plans.core.refresh.Refresher.Looked;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateLock;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** How a plan comes about: lock, read the state, look at everything, plan. Changes nothing but beginning a state where there is none. */
public final class PlanOperation {
    private final OperationContext setting;

    public PlanOperation(OperationContext setting) {
        this.setting = setting;
    }

    /** Tells it. Fails with Locked, or with UserError where the state cannot be read. */
    public PlanResult tell(Topology topology, PlanOptions options) throws InterruptedException {
        try (StateLock _ = setting.store().lock("plan", setting.patience())) {
            State state = stateOf(topology);
            Looked looked = look(topology, state, options);
            return plan(topology, state, looked, options);
        }
    }

    /** The first plan gives the state its lineage, so that the next one is the same. */
    private State stateOf(Topology topology) {
        return setting.store()
                .load()
                .orElseGet(() -> setting.store()
                        .begin(topology.name(), setting.lineages().get()));
    }

    private Looked look(Topology topology, State state, PlanOptions options) throws InterruptedException {
        boolean wants = options.mode() == PlanOptions.Mode.USUAL || options.mode() == PlanOptions.Mode.IMPORT_ONLY;
        State moved = MovedResources.of(topology, state, setting.types()).state();
        TreeMap<Address, String> imports = new TreeMap<>();
        if (wants) {
            topology.directions().imports().forEach((address, each) -> imports.put(address, each.id()));
        }
        SortedMap<Address, Resource> wanted = wants ? topology.resources() : new TreeMap<>();
        return new Refresher(setting).look(moved, wanted, topology.name(), imports, options.looks());
    }

    private PlanResult plan(Topology topology, State state, Looked looked, PlanOptions options) {
        SecretDigest digests = new SecretDigest(state.lineage());
        TreeMap<Address, Resource> wanted = new TreeMap<>(topology.resources());
        TreeMap<Address, List<Diagnostic>> said = new TreeMap<>();
        looked.pinned().forEach((address, pinned) -> {
            wanted.computeIfPresent(
                    address, (_, resource) -> resource.with(resource.spec().overlaidWith(pinned.exactly())));
            said.put(address, pinned.said());
        });
        return new Planner(setting.types(), setting.rules(), setting.resolving(), digests)
                .plan(topology.with(wanted), state, looked.seen(), options, said);
    }
}
