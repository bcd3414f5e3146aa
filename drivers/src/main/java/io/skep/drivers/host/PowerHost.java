package io.skep.drivers.host;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.PowerControl;
import io.skep.drivers.PowerControl.Power;
import io.skep.drivers.Site;
import io.skep.drivers.registry.Drivers;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.Effect;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;
import java.util.Locale;

/** Powers a managed host off or on at the user's request. It never recreates a host that no longer exists. */
public record PowerHost(
        Address address,
        String driver,
        String name,
        Entries settings,
        @JsonProperty("wanted") Power desired) implements Step.OnResource {

    /**
     * Returns the step for a host's stored spec.
     *
     * @throws UserError if the driver does not support the power state; the message suggests an alternative
     */
    public static PowerHost of(Address address, Entries storedSpec, Power desired) {
        HostSpec spec = HostSpec.of(address, storedSpec);
        if (!powerControl(spec.driver(), spec.name())
                .supportedPowerStates(spec.settings())
                .contains(desired)) {
            throw new UserError("Host " + spec.name() + " cannot be "
                    + (desired == Power.OFF ? "stopped" : desired.name().toLowerCase(Locale.ROOT)) + ": the "
                    + spec.driver()
                    + " driver does not support that for this host. To move its tasks to other nodes, run `skep drain "
                    + spec.name() + "`.");
        }
        return new PowerHost(address, spec.driver(), spec.name(), spec.settings(), desired);
    }

    /** Returns whether the driver of a host can power it off and on again. */
    public static boolean canCycle(Address address, Entries storedSpec) {
        HostSpec spec = HostSpec.of(address, storedSpec);
        return Drivers.named(spec.driver()) instanceof PowerControl control
                && control.supportedPowerStates(spec.settings()).containsAll(List.of(Power.OFF, Power.ON));
    }

    private static PowerControl powerControl(String driver, String name) {
        if (Drivers.named(driver) instanceof PowerControl powerControl) {
            return powerControl;
        }
        throw new UserError("skep cannot power host " + name + " off or on: the " + driver
                + " driver does not support it. Use the tools that manage the machine. Run `skep drain " + name
                + "` before you power it off, and `skep activate " + name + "` after it is back on."
                + " To reboot it, run `skep restart " + name + "`.");
    }

    @Override
    public String title() {
        return switch (desired) {
            case OFF -> "Stop host " + name + " (" + driver + ")";
            case KILLED -> "Kill host " + name + " (" + driver + ")";
            case SAVED -> "Save host " + name + " (" + driver + ")";
            case ON -> "Start host " + name + " (" + driver + ")";
        };
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        return List.of(desired == Power.ON ? new Effect.StartsMachine(address) : new Effect.StopsMachine(address));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        HostTag tag = new HostTag(context.ownership(), address, name);
        // Leave secrets unresolved, as DestroyHost does: this step does not need them.
        Site site =
                new Site(context.ownership(), context.directory(), context.dataDirectory(), settings, context::relay);
        Driver hostDriver = Drivers.named(driver);
        if (hostDriver.find(site, tag).isEmpty()) {
            throw new UserError("Host " + name + " no longer exists. Run `skep apply` to recreate it.");
        }
        powerControl(driver, name).setPower(site, tag, desired);
        return switch (desired) {
            case OFF, KILLED, SAVED -> ManualStop.at(context.now());
            case ON -> {
                context.expectBoot(address);
                Entries outputs = HostKeyStage.keepTrust(
                        HostType.outputsOf(site, name, requireReady(hostDriver, site, tag)), context.outputs(address));
                yield ManualStop.clear(context.outputs(address), outputs);
            }
        };
    }

    private Found requireReady(Driver hostDriver, Site site, HostTag tag) throws RemoteException, InterruptedException {
        return hostDriver
                .find(site, tag)
                .filter(Found::ready)
                .orElseThrow(() ->
                        new RemoteException("Host " + name + " was started but is not ready", /* retryable= */ true));
    }

    /** The first half of a power cycle. It differs from powering off only in its effect, because the machine comes back. */
    public record OffForRestart(Address address, String driver, String name, Entries settings)
            implements Step.OnResource {

        /** Returns the step for a host's stored spec. The driver must {@linkplain PowerHost#canCycle support it}. */
        public static OffForRestart of(Address address, Entries storedSpec) {
            HostSpec spec = HostSpec.of(address, storedSpec);
            return new OffForRestart(address, spec.driver(), spec.name(), spec.settings());
        }

        @Override
        public String title() {
            return powerOff().title();
        }

        @Override
        public List<Effect> effects(PlanContext context) {
            return List.of(new Effect.RestartsMachine(address));
        }

        @Override
        public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
            return powerOff().run(context);
        }

        private PowerHost powerOff() {
            return new PowerHost(address, driver, name, settings, Power.OFF);
        }
    }
}
