package io.skep.drivers.host;

import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.LocalSetup;
import io.skep.drivers.Site;
import io.skep.drivers.registry.Drivers;
import io.skep.drivers.support.ConcurrencyLimiter;
import io.skep.drivers.support.VmReference;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.graph.PlannedStep;
import io.skep.plans.effect.Effect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Creates or adopts a host, or completes one that is incomplete or stopped. Idempotent, because the driver searches for
 * the host first.
 */
public record CreateHost(Address address, String driver, String name, Entries settings) implements Step.OnResource {

    @Override
    public boolean changesOnlyItsHost() {
        return Drivers.named(driver).adopts();
    }

    @Override
    public String title() {
        return (Drivers.named(driver).adopts() || driver.equals(VmReference.DRIVER) ? "Adopt" : "Create") + " host "
                + name + " (" + driver + ")";
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        if (!(context.change(address) instanceof Change.Update update) || !HostType.restartsHost(update)) {
            return List.of();
        }
        // A stopped host is observed with ready = false, so its update has a difference in that
        // attribute.
        boolean wasRunning = update.differences().stream()
                .noneMatch(difference -> difference.path().equals("ready"));
        return List.of(wasRunning ? new Effect.RestartsMachine(address) : new Effect.StartsMachine(address));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        HostTag tag = new HostTag(context.ownership(), address, name);
        Driver hostDriver = Drivers.named(driver);
        Site site = driver.equals(VmReference.DRIVER)
                ? VmAccess.forApply(context, address, settings)
                : hostDriver.adopts() ? Site.adopting(context, settings) : Site.of(context, settings);
        Found host = ConcurrencyLimiter.create(hostDriver, site, tag);
        if (!hostDriver.adopts()) {
            context.expectBoot(address);
        }
        Entries outputs =
                AcceptHostKey.keepTrust(site, driver, HostType.outputsOf(site, name, host), context.outputs(address));
        return ManualStop.clear(context.outputs(address), outputs);
    }

    /** Returns the local setup that the hosts created by a plan need, in the order in which it must run. Read-only. */
    public static List<LocalSetup> localSetupFor(Plan plan) throws InterruptedException {
        record Request(String driver, Entries settings) {}
        Set<Request> checked = new HashSet<>();
        Set<LocalSetup> needed = new LinkedHashSet<>();
        for (PlannedStep planned : plan.steps()) {
            if (planned.step() instanceof CreateHost host && checked.add(new Request(host.driver(), host.settings()))) {
                needed.addAll(Drivers.named(host.driver()).localSetup(host.settings()));
            }
        }
        return List.copyOf(needed);
    }
}
