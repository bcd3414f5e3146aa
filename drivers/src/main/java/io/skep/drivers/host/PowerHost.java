package io.skep.drivers.host;

import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.PowerControl;
import io.skep.drivers.PowerControl.Power;
import io.skep.drivers.Site;
import io.skep.drivers.registry.Drivers;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import java.util.Locale;

/** Turns a recorded host off or on because somebody typed that. A host that is gone is not made anew. */
public record PowerHost(Address address, String driver, String name, Entries settings, Power wanted) implements Step {

    /** The step for a host as it is recorded; where its driver cannot do that, a {@link UserError} says what to do instead. */
    public static PowerHost of(Address address, Entries recorded, Power wanted) {
        HostSpec spec = HostSpec.of(address, recorded);
        if (!powered(spec.driver(), spec.name()).powers(spec.settings()).contains(wanted)) {
            throw new UserError("Host " + spec.name() + " cannot be "
                    + (wanted == Power.OFF ? "stopped" : wanted.name().toLowerCase(Locale.ROOT)) + ": its driver, "
                    + spec.driver() + ", does not do that with such a host. To take its tasks off it, type: skep drain "
                    + spec.name());
        }
        return new PowerHost(address, spec.driver(), spec.name(), spec.settings(), wanted);
    }

    private static PowerControl powered(String driver, String name) {
        if (Drivers.named(driver) instanceof PowerControl powered) {
            return powered;
        }
        throw new UserError("Host " + name + " cannot be turned off and on from here: its driver, " + driver
                + ", does not do that. Do it where the machine is run. Before it is off, type: skep drain " + name
                + "; once it is on again: skep activate " + name);
    }

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return switch (wanted) {
            case OFF -> "Stop host " + name + " (" + driver + ")";
            case KILLED -> "Kill host " + name + " (" + driver + ")";
            case SAVED -> "Save host " + name + " (" + driver + ")";
            case ON -> "Start host " + name + " (" + driver + ")";
        };
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        HostTag tag = new HostTag(world.ownership(), address, name);
        // Unresolved, as where a host is destroyed: nothing here needs a secret.
        Site site = new Site(world.ownership(), world.folder(), world.ownFolder(), settings, world::say);
        Driver finder = Drivers.named(driver);
        if (finder.find(site, tag).isEmpty()) {
            throw new UserError("Host " + name + " is not there any more. To have it made anew, type: skep apply");
        }
        powered(driver, name).power(site, tag, wanted);
        return switch (wanted) {
            case OFF, KILLED, SAVED -> Entries.NONE;
            case ON -> HostType.outputsOf(site, name, started(finder, site, tag));
        };
    }

    private Found started(Driver finder, Site site, HostTag tag) throws RemoteException, InterruptedException {
        return finder.find(site, tag)
                .filter(Found::ready)
                .orElseThrow(() -> new RemoteException("Host " + name + " was started and is not ready", true));
    }
}
