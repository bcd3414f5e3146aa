package io.skep.drivers.host;

import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.drivers.registry.Drivers;
import io.skep.drivers.support.Turns;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;

/** Makes a host, adopts it, or completes one that is half made or stopped. Finds it first, so it is safe to run twice. */
public record CreateHost(Address address, String driver, String name, Entries settings) implements Step {

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return (Drivers.named(driver).adopts() ? "Adopt" : "Create") + " host " + name + " (" + driver + ")";
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        HostTag tag = new HostTag(world.ownership(), address, name);
        Driver maker = Drivers.named(driver);
        Site site = maker.adopts() ? Site.adopting(world, settings) : Site.of(world, settings);
        Found host = Turns.create(maker, site, tag);
        return HostType.outputsOf(site, name, host);
    }
}
