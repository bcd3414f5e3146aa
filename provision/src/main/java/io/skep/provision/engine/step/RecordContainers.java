package io.skep.provision.engine.step;

import static io.skep.plans.warning.ProgressWarnings.WORKLOAD_DISRUPTED;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.daemon.EngineHost;
import io.skep.provision.engine.daemon.StandaloneContainers;

/**
 * Records a host's running containers for {@link StartContainers}, before another module's step stops them. A restart may be the
 * cure for a host that does not respond, so such a host does not fail the step.
 *
 * @param address the host or its node
 */
public record RecordContainers(Address address) implements StepOnHost, Step.Harmless {

    @Override
    public String title() {
        return "Record the running containers on " + address.label();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        if (context.observed(address.engine()) instanceof Observed.Unreachable) {
            return Entries.NONE;
        }
        try {
            StandaloneContainers.recordOn(EngineHost.of(context, address.engine()));
        } catch (RemoteException e) {
            context.warnNow(
                    WORKLOAD_DISRUPTED,
                    "containers on " + address.label() + " that have no restart policy will stay stopped: "
                            + e.getMessage());
        }
        return Entries.NONE;
    }
}
