package io.skep.plans.hook;

import io.skep.plans.core.model.Step;
import io.skep.plans.resource.Address;
import java.util.List;

/** The steps that a host's engine needs around an outage that another module plans. Each belongs to the given host or node. */
@FunctionalInterface
public interface OutageSteps {

    OutageSteps NONE = _ -> List.of();

    /** Returns the steps that prove that the engine works after a reboot. */
    List<Step> checks(Address owner);

    /** Returns the steps that run before a driver or a provider reboots the host. */
    default List<Step> beforeReboot(Address owner) {
        return List.of();
    }

    /** Returns the steps that run once the host is up and its node, if it has one, accepts tasks again. */
    default List<Step> afterReturn(Address owner) {
        return List.of();
    }
}
