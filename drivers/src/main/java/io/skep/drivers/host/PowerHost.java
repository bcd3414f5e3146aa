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

/** Powers a host in the state off or on at the user's request. It never recreates a host that no longer exists. */
public record PowerHost(Address address, String driver, String name, Entries settings, Power wanted) implements Step {

    /**
     * Returns the step for a host's stored spec.
     *
     * @throws UserError if the driver does not support the power state; the message suggests an alternative
     */
    public static PowerHost of(Address address, Entries recorded, Power wanted) {
        HostSpec spec = HostSpec.of(address, recorded);
        if (!powered(spec.driver(), spec.name()).powers(spec.settings()).contains(wanted)) {
            throw new UserError("Host " + spec.name() + " cannot be " + (wanted == Power.OFF ? "stopped" : wanted.name().toLowerCase(Locale.ROOT)) + ": the " + spec.driver() + " driver does not support that for this host. To move its tasks to other nodes, run `skep drain " + spec.name() + "`.");
        }
        return new PowerHost(address, spec.driver(), spec.name(), spec.settings(), wanted);
    }

    private static PowerControl powered(String driver, String name) {
        if (Drivers.named(driver) instanceof PowerControl powered) {
            return powered;
        }
        throw new UserError("skep cannot power host " + name + " off or on: the " + driver + " driver does not support it. Use the tools that manage the machine. Run `skep drain " + name + "` before you power it off, and `skep activate " + name + "` after it is back on.");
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
        // Leave secrets unresolved, as DestroyHost does: this step does not need them.
        Site site = new Site(world.ownership(), world.folder(), world.ownFolder(), settings, world::say);
        Driver finder = Drivers.named(driver);
        if (finder.find(site, tag).isEmpty()) {
            throw new UserError("Host " + name + " no longer exists. Run `skep apply` to recreate it.");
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
                .orElseThrow(() -> new RemoteException("Host " + name + " was started but is not ready", true));
    }
}
