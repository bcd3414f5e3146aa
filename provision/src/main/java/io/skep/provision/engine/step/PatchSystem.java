package io.skep.provision.engine.step;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.daemon.EngineFiles;
import io.skep.provision.engine.daemon.EngineHost;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.facts.HostFacts;
import java.nio.charset.StandardCharsets;

/**
 * Upgrades a host's packages other than the engine, reboots the host if required, and waits for its engine. The patch
 * level is written to the host last, so an interrupted upgrade is repeated and a completed one is not.
 *
 * @param first whether the engine is new to the state. The plan then has no drain or manager ordering for it, so a host
 *     that is already in a swarm is left for the next plan.
 */
public record PatchSystem(Address address, Entries spec, boolean first) implements Step {

    @Override
    public Address target() {
        return address.as("host");
    }

    @Override
    public String title() {
        return "Upgrade the system packages on " + address.label();
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        EngineHost host = EngineHost.of(world, address);
        Entries wanted = world.resolve(spec);
        String level = Values.textOf(wanted, EngineSpec.PATCH_LEVEL).orElse("");
        if (SystemPatches.level(host.connection()).equals(level)) {
            return Entries.NONE;
        }
        if (first
                && host.status()
                        .answers()
                        .filter(engine -> engine.swarm().equals("inactive"))
                        .isEmpty()) {
            world.say("warning: " + host.name() + " is already in a swarm, so the next apply will upgrade its packages in rolling order");
            return Entries.NONE;
        }
        upgrade(host);
        String reboot = Values.textOf(wanted, EngineSpec.REBOOT).orElse("needed");
        boolean due = reboot.equals("always")
                || host.connection().look(SystemPatches.OUTDATED).ok();
        if (due && reboot.equals("never")) {
            world.say("warning: " + host.name() + " keeps running the old software until it is rebooted");
        } else if (due) {
            world.say("note: rebooting " + host.name());
            EngineFiles.checked(host.connection().run(SystemPatches.REBOOT));
        }
        CheckContainerStart.verify(host, "the system packages were upgraded");
        host.connection().upload(level.getBytes(StandardCharsets.UTF_8), SystemPatches.LEVEL, "0644");
        return host.outputs(wanted);
    }

    private static void upgrade(EngineHost host) throws RemoteException, InterruptedException {
        HostFacts facts = host.facts();
        Command upgrade = SystemPatches.upgrade(facts)
                .orElseThrow(() -> new UserError(host.name() + ": the packages of " + facts.shown() + " cannot be upgraded separately from the engine. Remove patch_level from the engine block"));
        CommandResult done = InstallEngine.detached(host, "patch", upgrade);
        HostFacts.changed(host.connection());
        if (!done.ok()) {
            throw new RemoteException(
                    host.name() + ": failed to upgrade the system packages: " + InstallEngine.complaints(done.out()),
                    false);
        }
    }
}
