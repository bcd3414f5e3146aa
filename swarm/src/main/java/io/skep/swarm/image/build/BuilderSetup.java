package io.skep.swarm.image.build;

import io.skep.plans.core.model.Step;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;

/** Supplies the steps that give a host BuildKit. Installing packages is the job of another module. */
@FunctionalInterface
public interface BuilderSetup {
    /** Leaves every builder as it is. */
    BuilderSetup NONE = (_, _, _) -> List.of();

    /**
     * Returns the steps that precede a build on a host.
     *
     * @param image the resource that the steps belong to
     * @param engine the desired spec of the host's engine
     */
    List<Step> steps(Address image, Address host, Entries engine);
}
