package io.skep.swarm.volume;

import io.skep.plans.core.model.Step;
import io.skep.plans.resource.Address;
import java.util.List;

/** Supplies the steps that give a host rsync. Installing packages is the job of another module. */
@FunctionalInterface
public interface MoveSetup {

    /** Returns the steps that precede the move of a volume from or to a host. */
    List<Step> steps(Address volume, Address host);
}
