package io.skep.provision.engine.daemon;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.facts.HostFacts;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * One host while a step acts on its engine.
 *
 * @param engine on it
 * @param name of the host, for people
 */
public record EngineHost(ApplyContext world, Address engine, Connection connection, String name) {

    public static EngineHost of(ApplyContext world, Address engine) throws RemoteException, InterruptedException {
        Address host = engine.as("host");
        return new EngineHost(
                world,
                engine,
                world.connect(host),
                Values.textOf(world.outputs(host), "name").orElse(host.label()));
    }

    public EngineStatus status() throws RemoteException, InterruptedException {
        return EngineStatusReader.of(connection);
    }

    public HostFacts facts() throws RemoteException, InterruptedException {
        return HostFacts.of(connection);
    }

    public ServiceControl service() throws RemoteException, InterruptedException {
        return Rootless.user(connection).isPresent() ? RootlessService.CONTROL : ServiceControl.of(facts());
    }

    public EngineFiles files() throws RemoteException, InterruptedException {
        return EngineFiles.of(connection, name);
    }

    /** Keeps the files that are there and writes these. */
    public void write(EngineFiles now, EngineFiles before) throws RemoteException, InterruptedException {
        EngineFiles.checked(connection.run(EngineFiles.KEEP));
        now.write(connection, before);
    }

    /**
     * The files as they should be, made from those that are there.
     *
     * @param dropped what an earlier spec had and this one has no more
     * @param renews whether another key and certificate are made whatever stands there
     */
    public EngineFiles wanted(EngineFiles found, Entries spec, Entries dropped, boolean renews)
            throws RemoteException, InterruptedException {
        Optional<EngineTls> tls = EngineTls.of(spec, connection);
        boolean ours = tls.isPresent() || dropped.get(EngineSpec.TLS) instanceof Entries;
        ObjectNode daemon = ours ? MachineUnit.storageKept(found.tls().machine(), found.daemon()) : found.daemon();
        return new EngineFiles(
                DaemonSettings.merged(daemon, spec, dropped),
                EnvironmentFile.of(connection).text(spec),
                tls.map(asked -> asked.wanted(world, engine, name, found.tls(), renews))
                        .orElse(ours ? TlsFiles.NONE : found.tls()));
    }

    /** Starts or restarts the engine; what is wrong, where it does not come up as the spec says. */
    public Optional<String> restarted(Entries spec) throws RemoteException, InterruptedException {
        return restarted(spec, false);
    }

    /**
     * The same.
     *
     * @param sockets whether its sockets are opened anew, since they are to be others
     */
    public Optional<String> restarted(Entries spec, boolean sockets) throws RemoteException, InterruptedException {
        ServiceControl service = service();
        Optional<String> root = Values.textOf(spec, "data_root");
        if (Rootless.asked(spec) && root.isPresent()) {
            EngineFiles.checked(connection.run(RootlessService.making(root.get())));
        }
        CommandResult output = connection.run(sockets ? service.reopen() : service.restart());
        if (!output.ok() && !output.out().isBlank()) {
            return Optional.of("its socket cannot be opened: " + output.out().strip());
        }
        if (!output.ok()) {
            // If systemd refused to start the unit at all, the journal holds only lines of earlier runs.
            Optional<String> refusal = output.err()
                    .lines()
                    .filter(line -> line.startsWith("Failed to restart "))
                    .findFirst();
            return refusal.isPresent() ? refusal : Optional.of(journal());
        }
        return unhealthy(status(), spec);
    }

    /** What is wrong with an engine that has just started: it must run as the spec says, and start a container. */
    public Optional<String> unhealthy(EngineStatus status, Entries spec) throws RemoteException, InterruptedException {
        Optional<String> wrong = wrong(status, spec);
        return wrong.isPresent()
                ? wrong
                : ContainerCheck.failure(this, List.of()).map(why -> "it runs, but starts no container: " + why);
    }

    /** What is wrong with an engine that should run as a spec says. */
    public Optional<String> wrong(EngineStatus status, Entries spec) throws RemoteException, InterruptedException {
        if (status.answers().isEmpty()) {
            return Optional.of(journal());
        }
        EngineStatus.Running running = status.answers().get();
        if (!running.components().contains("runc")) {
            return Optional.of("it runs, but cannot start containers: runc does not work there. " + journal());
        }
        Optional<String> other =
                differs(spec, "storage_driver", running.driver()).or(() -> differs(spec, "data_root", running.root()));
        return other.isPresent() ? other : deaf(spec);
    }

    private Optional<String> deaf(Entries spec) throws RemoteException, InterruptedException {
        Optional<EngineTls> tls = EngineTls.of(spec, connection);
        return tls.filter(asked -> !asked.network().listens())
                .map(asked -> "it does not listen on " + asked.listen().text());
    }

    /** The last lines of the engine's journal that say why. */
    public String journal() throws RemoteException, InterruptedException {
        return String.join(
                "; ", EngineService.reasons(connection.look(service().journal()).out()));
    }

    /**
     * Takes the files back and the engine with them.
     *
     * @param restart whether there was an engine that ran with the old files; else it is left stopped
     * @param sockets whether it may listen elsewhere than with the old files
     */
    public UserError undone(String why, boolean restart, boolean sockets) throws RemoteException, InterruptedException {
        EngineFiles.checked(connection.run(EngineFiles.RESTORE));
        if (!restart) {
            connection.run(service().stop());
            return new UserError(name + ": Docker Engine does not start with these settings: " + why
                    + ". They were taken back. Change the engine's settings and run apply again");
        }
        boolean back = connection
                .run(sockets ? service().reopen() : service().restart())
                .ok();
        return new UserError(name + ": Docker Engine does not work with the new settings: " + why
                + ". The old ones were put back and the engine "
                + (back ? "runs with them" : "does not start with them either: " + journal())
                + ". Change the engine's settings and run apply again");
    }

    /** The facts that others may need of a running engine. */
    public Entries outputs() throws RemoteException, InterruptedException {
        return EngineOutputs.of(status(), facts());
    }

    /** The same of an engine that has what a spec asks for. */
    public Entries outputs(Entries spec) throws RemoteException, InterruptedException {
        return spec.get(EngineSpec.TLS) instanceof Entries
                ? EngineOutputs.certified(outputs(), EngineFiles.text(connection, TlsFiles.CERTIFICATE))
                : outputs();
    }

    private static Optional<String> differs(Entries spec, String attribute, String seen) {
        return Values.textOf(spec, attribute)
                .filter(wanted -> !wanted.equals(seen))
                .map(wanted -> "it runs with " + attribute + " \"" + seen + "\", not \"" + wanted + "\"");
    }
}
