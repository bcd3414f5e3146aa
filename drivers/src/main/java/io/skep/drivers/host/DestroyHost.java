package io.skep.drivers.host;

import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.drivers.registry.Drivers;
import io.skep.drivers.support.VmReference;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.Effect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;

/**
 * Removes a host and everything that its driver created for it, or releases an adopted host. Succeeds if the host no
 * longer exists.
 */
public record DestroyHost(Address address, String driver, String name, Entries settings) implements Step.OnResource {

    @Override
    public String title() {
        return (Drivers.named(driver).adopts() || driver.equals(VmReference.DRIVER) ? "Release" : "Destroy") + " host "
                + name + " (" + driver + ")";
    }

    /**
     * Declares that the machine is deleted, unless it was adopted. A saved plan may name a driver
     * that is not installed here. skep then cannot tell whether the driver adopts, and assumes a
     * deletion.
     */
    @Override
    public List<Effect> effects(PlanContext context) {
        boolean outlivesSkep = Drivers.schemas().names().contains(driver)
                && Drivers.named(driver).adopts();
        return outlivesSkep ? List.of() : List.of(new Effect.DeletesMachine(address));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        // Leave secrets unresolved: their variables may no longer exist, and destroying a host does not need them.
        Site site =
                new Site(context.ownership(), context.directory(), context.dataDirectory(), settings, context::relay);
        Drivers.named(driver).destroy(site, new HostTag(context.ownership(), address, name));
        new LocalHostKeys(context.directory(), context.dataDirectory()).delete(name);
        return Entries.NONE;
    }
}
