package io.skep.provision.engine.step;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.daemon.EngineHost;
import io.skep.provision.engine.daemon.Rootless;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.engine.installer.registry.EngineSources;
import io.skep.provision.facts.HostFacts;
import java.util.Optional;

/** Takes an engine's programs from a host that stays, with the repository they came from. Images, containers and volumes are left where they lie. */
public record UninstallEngine(Address address, Entries spec) implements Step {
    @Override
    public Address target() {
        return address.as("host");
    }

    @Override
    public String title() {
        return "Uninstall Docker Engine on " + address.label();
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        EngineHost host = EngineHost.of(world, address);
        Optional<EngineInstaller> installer = EngineSources.find(host.facts(), spec);
        Optional<Command> removal = installer.flatMap(EngineInstaller::uninstall);
        if (installer.isEmpty()
                || removal.isEmpty()
                || (host.status().installed()
                        && !host.connection().look(installer.get().came()).ok())) {
            world.say("warning: the engine of " + host.name()
                    + " stays: it is not from packages or an archive that its block names");
            return Entries.NONE;
        }
        host.connection().run(host.service().stop());
        Optional<String> user = Rootless.user(host.connection());
        Rootless.leave(host);
        CommandResult done = InstallEngine.detached(host, "uninstall", removal.get());
        HostFacts.changed(host.connection());
        if (!done.ok()) {
            throw new RemoteException(
                    host.name() + ": Docker Engine could not be uninstalled: " + InstallEngine.complaints(done.out()),
                    false);
        }
        world.say("note: images and volumes are left in "
                + Values.textOf(spec, "data_root")
                        .or(() -> user.map(name -> "~" + name + "/.local/share/docker"))
                        .orElse("/var/lib/docker"));
        return Entries.NONE;
    }
}
