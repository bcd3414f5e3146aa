package io.skep.provision.engine.step;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.effect.Effect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.daemon.EngineHost;
import io.skep.provision.engine.daemon.StandaloneContainers;
import java.util.List;

/**
 * Starts the containers that a restart has left stopped. A container cannot attach to an overlay network while its node is drained,
 * so a node has this step once it is active again.
 *
 * @param address the host or its node
 */
public record StartContainers(Address address) implements StepOnHost {

    @Override
    public String title() {
        return "Start the containers that were running on " + address.label();
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        return address.is(Kinds.NODE) ? List.of(new Effect.ReturnsNode(address)) : List.of();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        EngineHost host = EngineHost.of(context, address.engine());
        if (StandaloneContainers.isRecorded(host.connection())) {
            CheckContainerStart.awaitBoot(host, "its restart", true);
            new StandaloneContainers(host).start();
        }
        return Entries.NONE;
    }
}
