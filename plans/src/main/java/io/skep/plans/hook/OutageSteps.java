package io.skep.plans.hook;

import io.skep.plans.core.model.Step;
import io.skep.plans.resource.Address;
import java.util.List;

/**
 * Supplies the engine's steps around a reboot of its host. The drivers plan reboots, but cannot depend on the module
 * that manages engines. In each method, {@code owner} is the host or node that the steps belong to.
 */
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
