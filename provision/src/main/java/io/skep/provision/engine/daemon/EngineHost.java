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
 * Gives a running step access to an engine and its host.
 *
 * @param engine the engine's address
 * @param name the host's name, for messages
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

    /** Backs up the current files and writes the new ones. */
    public void write(EngineFiles now, EngineFiles before) throws RemoteException, InterruptedException {
        EngineFiles.checked(connection.run(EngineFiles.KEEP));
        now.write(connection, before);
    }

    /**
     * Returns the desired files, derived from the current ones.
     *
     * @param dropped the settings of the previous spec that this spec no longer has
     * @param renews whether to issue a new key and certificate even if the current ones are valid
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

    /** Starts or restarts the engine. Returns the problem if it does not come up as the spec describes. */
    public Optional<String> restarted(Entries spec) throws RemoteException, InterruptedException {
        return restarted(spec, false);
    }

    /**
     * Starts or restarts the engine. Returns the problem if it does not come up as the spec describes.
     *
     * @param sockets whether to reopen the engine's sockets because their addresses have changed
     */
    public Optional<String> restarted(Entries spec, boolean sockets) throws RemoteException, InterruptedException {
        ServiceControl service = service();
        Optional<String> root = Values.textOf(spec, "data_root");
        if (Rootless.asked(spec) && root.isPresent()) {
            EngineFiles.checked(connection.run(RootlessService.making(root.get())));
        }
        CommandResult output = connection.run(sockets ? service.reopen() : service.restart());
        if (!output.ok() && !output.out().isBlank()) {
            return Optional.of("its socket could not be opened: " + output.out().strip());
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

    /**
     * Returns the problem, if any, with an engine that has just started. The engine must match the spec and be able to
     * start a container.
     */
    public Optional<String> unhealthy(EngineStatus status, Entries spec) throws RemoteException, InterruptedException {
        Optional<String> wrong = wrong(status, spec);
        return wrong.isPresent()
                ? wrong
                : ContainerCheck.failure(this, List.of()).map(why -> "it is running but cannot start a container: " + why);
    }

    /** Returns the problem if the engine is not running as the spec describes. */
    public Optional<String> wrong(EngineStatus status, Entries spec) throws RemoteException, InterruptedException {
        if (status.answers().isEmpty()) {
            return Optional.of(journal());
        }
        EngineStatus.Running running = status.answers().get();
        if (!running.components().contains("runc")) {
            return Optional.of("it is running but cannot start containers because runc does not work. " + journal());
        }
        Optional<String> other =
                differs(spec, "storage_driver", running.driver()).or(() -> differs(spec, "data_root", running.root()));
        return other.isPresent() ? other : deaf(spec);
    }

    private Optional<String> deaf(Entries spec) throws RemoteException, InterruptedException {
        Optional<EngineTls> tls = EngineTls.of(spec, connection);
        return tls.filter(asked -> !asked.network().listens())
                .map(asked -> "it is not listening on " + asked.listen().text());
    }

    /** Returns the last lines of the engine's log that explain a failure. */
    public String journal() throws RemoteException, InterruptedException {
        return String.join(
                "; ", EngineService.reasons(connection.look(service().journal()).out()));
    }

    /**
     * Restores the previous files, restarts or stops the engine, and returns the error to throw.
     *
     * @param restart whether an engine ran with the previous files; if not, the engine is left stopped
     * @param sockets whether the listen addresses may differ from those in the previous files
     */
    public UserError undone(String why, boolean restart, boolean sockets) throws RemoteException, InterruptedException {
        EngineFiles.checked(connection.run(EngineFiles.RESTORE));
        if (!restart) {
            connection.run(service().stop());
            return new UserError(name + ": Docker Engine does not start with these settings: " + why + ". The settings were rolled back. Correct them and run `skep apply` again");
        }
        boolean back = connection
                .run(sockets ? service().reopen() : service().restart())
                .ok();
        return new UserError(name + ": Docker Engine does not work with the new settings: " + why + ". The previous settings were restored, " + (back ? "and the engine is running with them" : "but the engine does not start with them either: " + journal()) + ". Correct the engine's settings and run `skep apply` again");
    }

    /** Returns the engine's outputs. */
    public Entries outputs() throws RemoteException, InterruptedException {
        return EngineOutputs.of(status(), facts());
    }

    /** Returns the engine's outputs, including the certificate's expiry if the spec enables TLS. */
    public Entries outputs(Entries spec) throws RemoteException, InterruptedException {
        return spec.get(EngineSpec.TLS) instanceof Entries
                ? EngineOutputs.certified(outputs(), EngineFiles.text(connection, TlsFiles.CERTIFICATE))
                : outputs();
    }

    private static Optional<String> differs(Entries spec, String attribute, String seen) {
        return Values.textOf(spec, attribute)
                .filter(wanted -> !wanted.equals(seen))
                .map(wanted -> "it is running with " + attribute + " \"" + seen + "\" instead of \"" + wanted + "\"");
    }
}
