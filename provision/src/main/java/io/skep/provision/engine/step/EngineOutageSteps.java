package io.skep.provision.engine.step;

import io.skep.plans.core.model.Step;
import io.skep.plans.hook.OutageSteps;
import io.skep.plans.resource.Address;
import java.util.List;

/** Checks an engine after a reboot, and brings back its containers that are no swarm tasks. */
public record EngineOutageSteps() implements OutageSteps {

    @Override
    public List<Step> checks(Address owner) {
        return List.of(new CheckContainerStart(owner));
    }

    @Override
    public List<Step> beforeReboot(Address owner) {
        return List.of(new RecordContainers(owner));
    }

    @Override
    public List<Step> afterReturn(Address owner) {
        return List.of(new StartContainers(owner));
    }
}
