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
 * Brings the packages around an engine up to date, starts the host anew where that is due, and waits for its engine. The level is written on the host
 * last: what was broken off is done again, what was finished never.
 *
 * @param first whether the engine is new to the state: no drain and no order of managers is planned for it, so one in a swarm is left for the next plan
 */
public record PatchSystem(Address address, Entries spec, boolean first) implements Step {

    @Override
    public Address target() {
        return address.as("host");
    }

    @Override
    public String title() {
        return "Upgrade the system's packages on " + address.label();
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
            world.say("warning: " + host.name()
                    + " is in a swarm already; the next apply upgrades its packages, in its turn");
            return Entries.NONE;
        }
        upgrade(host);
        String reboot = Values.textOf(wanted, EngineSpec.REBOOT).orElse("needed");
        boolean due = reboot.equals("always")
                || host.connection().look(SystemPatches.OUTDATED).ok();
        if (due && reboot.equals("never")) {
            world.say("warning: " + host.name() + " goes on with what was replaced until it is started anew");
        } else if (due) {
            world.say("note: starting " + host.name() + " anew");
            EngineFiles.checked(host.connection().run(SystemPatches.REBOOT));
        }
        CheckContainerStart.verify(host, "the system's packages were upgraded");
        host.connection().upload(level.getBytes(StandardCharsets.UTF_8), SystemPatches.LEVEL, "0644");
        return host.outputs(wanted);
    }

    private static void upgrade(EngineHost host) throws RemoteException, InterruptedException {
        HostFacts facts = host.facts();
        Command upgrade = SystemPatches.upgrade(facts)
                .orElseThrow(() -> new UserError(host.name() + ": the packages of " + facts.shown()
                        + " cannot be upgraded apart from its engine. Take patch_level out of the engine's block"));
        CommandResult done = InstallEngine.detached(host, "patch", upgrade);
        HostFacts.changed(host.connection());
        if (!done.ok()) {
            throw new RemoteException(
                    host.name() + ": the system's packages could not be upgraded: "
                            + InstallEngine.complaints(done.out()),
                    false);
        }
    }
}
