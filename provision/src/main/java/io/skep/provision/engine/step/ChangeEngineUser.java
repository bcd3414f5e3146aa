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
import io.skep.provision.engine.daemon.EngineStatus;
import io.skep.provision.engine.daemon.Rootless;
import io.skep.provision.engine.daemon.RootlessService;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.engine.installer.registry.EngineSources;
import io.skep.provision.engine.spec.EngineSource;
import io.skep.provision.facts.HostFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Makes a host ready for its engine to run as the user whom the spec names, or as root. It comes before the engine is installed, so that root's
 * never starts; one that ran as somebody else is stopped, and the acts that follow start the other. Each has images and containers of its own:
 * an engine that runs and has containers, or a place in a swarm, is refused.
 */
public record ChangeEngineUser(Address address, Entries spec) implements Step {

    private static final String ROOT = "root";

    @Override
    public Address target() {
        return address.as("host");
    }

    @Override
    public String title() {
        String user = Rootless.user(spec).orElse(Rootless.asked(spec) ? "a user" : ROOT);
        return "Have Docker Engine on " + address.label() + " run as " + user;
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        EngineHost host = EngineHost.of(world, address);
        Entries wanted = world.resolve(spec);
        Optional<String> user = Rootless.user(wanted);
        boolean other = !user.equals(Rootless.user(host.connection()));
        EngineStatus status = host.status();
        if (other) {
            refuse(host, user, hindrances(host, status, wanted));
        }
        if (user.isPresent()) {
            installPrograms(host, status, wanted);
        }
        if (other && user.isPresent() && status.installed()) {
            refuse(host, user, told(host, RootlessService.MISSING));
        }
        if (other) {
            Rootless.leave(host);
            if (user.isPresent()) {
                EngineFiles.checked(host.connection().run(RootlessService.enter(user.get())));
            }
        }
        return Entries.NONE;
    }

    private static List<String> hindrances(EngineHost host, EngineStatus status, Entries wanted)
            throws RemoteException, InterruptedException {
        List<String> against = new ArrayList<>();
        Optional<String> user = Rootless.user(wanted);
        if (user.isPresent() && !host.facts().systemd()) {
            against.add("its services are not started by systemd");
        } else if (user.isPresent()) {
            against.addAll(told(host, RootlessService.hindrances(user.get())));
        }
        status.answers().ifPresent(running -> {
            if (!running.swarm().equals("inactive")) {
                against.add("it would lose its place in a swarm");
            } else if (running.containers() > 0) {
                against.add("it has containers, which it would start without");
            }
        });
        Optional<String> root = Values.textOf(wanted, "data_root");
        String owner = root.isEmpty()
                ? ""
                : host.connection().look(owning(root.get())).out().strip();
        if (!owner.isEmpty() && !owner.equals(user.orElse(ROOT))) {
            against.add("its data_root " + root.orElse("") + " belongs to " + owner);
        }
        return against;
    }

    private static List<String> told(EngineHost host, Command reading) throws RemoteException, InterruptedException {
        return EngineFiles.checked(host.connection().look(reading))
                .out()
                .lines()
                .toList();
    }

    private static void refuse(EngineHost host, Optional<String> user, List<String> against) {
        if (!against.isEmpty()) {
            throw new UserError(host.name() + ": Docker Engine cannot run as " + user.orElse(ROOT) + ": "
                    + String.join("; ", against) + ". The engine was not touched. Mend that and run skep apply");
        }
    }

    /** Reads whose a folder is; prints nothing where there is none. */
    public static Command owning(String folder) {
        return Command.reading("stat", "-L", "-c", "%U", "--", folder);
    }

    /** From where the engine is to come, or came; where there is no package for them, they are the host's own business. */
    private static void installPrograms(EngineHost host, EngineStatus status, Entries wanted)
            throws RemoteException, InterruptedException {
        HostFacts facts = host.facts();
        Entries sourced = wanted;
        if (status.installed() && EngineSource.of(wanted).isEmpty()) {
            EngineSource origin =
                    EngineSources.origin(host.connection(), facts, wanted).orElse(EngineSource.NONE);
            sourced = wanted.with(EngineSource.ATTRIBUTE, Values.text(origin.word()));
        }
        Optional<EngineInstaller> installer = EngineSources.find(facts, sourced);
        Optional<Command> installation = installer.flatMap(EngineInstaller::rootless);
        if (installer.isEmpty() || installation.isEmpty()) {
            return;
        }
        CommandResult lists = InstallEngine.detached(host, "lists", installer.get().prepare(facts, true));
        CommandResult done = InstallEngine.detached(host, "rootless", installation.get());
        if (!done.ok()) {
            throw new RemoteException(
                    host.name() + ": what a rootless engine needs could not be installed: "
                            + InstallEngine.complaints((lists.ok() ? "" : lists.out()) + done.out()),
                    false);
        }
    }
}
