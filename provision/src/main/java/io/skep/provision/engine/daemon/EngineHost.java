package io.skep.provision.engine.daemon;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.retry.TimeLimits;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.facts.HostFacts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Gives a running step access to an engine and its host.
 *
 * @param engine the engine's address
 * @param name the host's name, for messages
 */
public record EngineHost(ApplyContext context, Address engine, Connection connection, String name) {

    /** The restart scripts exit alike when the engine fails and when they give up on it, which takes at least this long. */
    private static final Duration SHORTEST_START_LIMIT = Duration.ofSeconds(30);

    public static EngineHost of(ApplyContext context, Address engine) throws RemoteException, InterruptedException {
        Address host = engine.host();
        return new EngineHost(
                context,
                engine,
                context.connect(host),
                HostOutputs.of(context.outputs(host)).nameOr(host));
    }

    public EngineStatus readStatus() throws RemoteException, InterruptedException {
        return EngineStatus.read(connection);
    }

    public EngineSnapshot snapshot() throws RemoteException, InterruptedException {
        return EngineSnapshot.of(connection, name);
    }

    public HostFacts facts() throws RemoteException, InterruptedException {
        return HostFacts.of(connection);
    }

    public ServiceControl service() throws RemoteException, InterruptedException {
        return Rootless.readUser(connection).isPresent() ? RootlessService.CONTROL : ServiceControl.of(facts());
    }

    public EngineFiles readFiles() throws RemoteException, InterruptedException {
        return EngineFiles.read(connection, name);
    }

    /** Backs up the current files and writes the new ones. */
    public void write(EngineFiles after, EngineFiles before) throws RemoteException, InterruptedException {
        EngineFiles.requireSuccess(connection.run(EngineFiles.BACK_UP));
        after.write(connection, before);
    }

    /**
     * Returns the desired files, derived from the current ones.
     *
     * @param removedSettings the settings of the previous spec that this spec no longer has
     * @param renewCertificate whether to issue a new key and certificate even if the current ones are valid
     */
    public EngineFiles desiredFiles(
            EngineFiles current, Entries spec, Entries removedSettings, boolean renewCertificate)
            throws RemoteException, InterruptedException {
        EngineSpec desired = EngineSpec.of(spec);
        Optional<EngineTls> tls = EngineTls.of(desired, connection);
        boolean managesTls = tls.isPresent() || removedSettings.get(EngineSpec.TLS) instanceof Entries;
        ObjectNode daemon = managesTls ? current.tls().preserveStorage(current.daemonJson()) : current.daemonJson();
        return new EngineFiles(
                DaemonSettings.merge(daemon, spec, removedSettings),
                EnvironmentFile.of(connection).render(desired),
                tls.map(engineTls -> engineTls.desiredFiles(context, engine, name, current.tls(), renewCertificate))
                        .orElse(managesTls ? TlsFiles.NONE : current.tls()));
    }

    /** Starts or restarts the engine. Returns the problem if it does not come up as the spec describes. */
    public Optional<String> restartAndVerify(EngineSpec spec) throws RemoteException, InterruptedException {
        return restartAndVerify(spec, false);
    }

    /**
     * Starts or restarts the engine. Returns the problem if it does not come up as the spec describes.
     *
     * @param reopenSockets whether to reopen the engine's sockets because their addresses have changed
     */
    public Optional<String> restartAndVerify(EngineSpec spec, boolean reopenSockets)
            throws RemoteException, InterruptedException {
        Optional<String> problem = restart(spec, reopenSockets);
        return problem.isPresent() ? problem : checkHealth(readStatus(), spec);
    }

    /** Starts or restarts the engine, and returns the problem if it does not respond. The caller must check its health. */
    public Optional<String> restart(EngineSpec spec, boolean reopenSockets)
            throws RemoteException, InterruptedException {
        ServiceControl service = service();
        if (spec.isRootless() && spec.dataRoot().known().isPresent()) {
            EngineFiles.requireSuccess(connection.run(RootlessService.createDataRootCommand(
                    spec.dataRoot().known().get())));
        }
        Instant start = context.now();
        CommandResult output = runRestart(reopenSockets ? service.reopen() : service.restart());
        Duration waited = Duration.between(start, context.now());
        if (!output.isSuccess() && waited.compareTo(TimeLimits.scale(SHORTEST_START_LIMIT)) >= 0) {
            return Optional.of("it was not up after " + waited.toSeconds() + " s " + TimeLimits.HINT + ". Its log: "
                    + readFailureLog());
        }
        if (!output.isSuccess() && !output.stdout().isBlank()) {
            return Optional.of(
                    "its socket could not be opened: " + output.stdout().strip());
        }
        if (!output.isSuccess()) {
            // If systemd refused to start the unit at all, the journal holds only lines of earlier runs.
            Optional<String> refusal = output.stderr()
                    .lines()
                    .filter(line -> line.startsWith("Failed to restart "))
                    .findFirst();
            return refusal.isPresent() ? refusal : Optional.of(readFailureLog());
        }
        return Optional.empty();
    }

    private CommandResult runRestart(Command restart) throws RemoteException, InterruptedException {
        try {
            return connection.run(restart);
        } catch (RemoteException e) {
            if (e.retryable() || !e.isOutcomeUnknown()) {
                throw e;
            }
            throw RemoteException.outcomeUnknown(
                            name + ": Docker Engine did not start " + TimeLimits.within(restart.timeout())
                                    + ". It may still be starting",
                            e)
                    .advising(
                            NextStep.manual(
                                    "Read the engine's log on " + name + "; with systemd, run `journalctl -u docker`."),
                            TimeLimits.raise());
        }
    }

    /**
     * Returns the problem, if any, with an engine that has just started. The engine must match the spec and be able to
     * start a container.
     */
    public Optional<String> checkHealth(EngineStatus status, EngineSpec spec)
            throws RemoteException, InterruptedException {
        Optional<String> problem = checkRunning(status, spec);
        return problem.isPresent() ? problem : checkContainer();
    }

    /** Returns the problem if the engine cannot start a container. */
    public Optional<String> checkContainer() throws RemoteException, InterruptedException {
        return ContainerCheck.findFailure(this, List.of())
                .map(reason -> "it is running but cannot start a container: " + reason);
    }

    /** Returns the problem if the engine is not running as the spec describes. */
    public Optional<String> checkRunning(EngineStatus status, EngineSpec spec)
            throws RemoteException, InterruptedException {
        if (status.daemon().isEmpty()) {
            return Optional.of(readFailureLog());
        }
        EngineStatus.Running running = status.daemon().get();
        if (!running.components().contains("runc")) {
            return Optional.of(
                    "it is running but cannot start containers because runc does not work. " + readFailureLog());
        }
        Optional<String> mismatch = findMismatch(
                        spec.storageDriver().known(), "storage_driver", running.storageDriver())
                .or(() -> findMismatch(spec.dataRoot().known(), "data_root", running.dataRoot()));
        return mismatch.isPresent() ? mismatch : checkListening(spec);
    }

    private Optional<String> checkListening(EngineSpec spec) throws RemoteException, InterruptedException {
        Optional<EngineTls> tls = EngineTls.of(spec, connection);
        return tls.filter(engineTls -> !engineTls.network().listening())
                .map(engineTls -> "it is not listening on " + engineTls.listen().hostAndPort());
    }

    /** Returns the last lines of the engine's log that explain a failure. */
    public String readFailureLog() throws RemoteException, InterruptedException {
        return String.join(
                "; ",
                EngineService.failureReasons(
                        connection.query(service().journal()).stdout()));
    }

    /**
     * Restores the previous files, restarts or stops the engine, and returns the error to throw.
     *
     * @param reason why the engine does not work with the new files
     * @param restart whether to restart the engine with the previous files; false after a first installation, which
     *     leaves it stopped
     * @param reopenSockets whether the listen addresses may differ from those in the previous files
     */
    public UserError rollBack(String reason, boolean restart, boolean reopenSockets)
            throws RemoteException, InterruptedException {
        EngineFiles.requireSuccess(connection.run(EngineFiles.RESTORE));
        NextStep advice = reason.contains(TimeLimits.HINT)
                ? TimeLimits.raise()
                : NextStep.manual("Correct the engine's settings.");
        if (!restart) {
            connection.run(service().stop());
            return new UserError(
                    name + ": Docker Engine does not start with these settings: " + reason
                            + ". The settings were rolled back",
                    advice);
        }
        boolean recovered = connection
                .run(reopenSockets ? service().reopen() : service().restart())
                .isSuccess();
        return new UserError(
                name + ": Docker Engine does not work with the new settings: " + reason
                        + ". The previous settings were restored, "
                        + (recovered
                                ? "and the engine is running with them"
                                : "but the engine does not start with them either: " + readFailureLog()),
                advice);
    }

    /** Returns the engine's outputs. */
    public Entries outputs() throws RemoteException, InterruptedException {
        return EngineOutputs.of(readStatus(), facts());
    }

    /** Returns the engine's outputs, including the certificate's expiry if the spec enables TLS. */
    public Entries outputs(EngineSpec spec) throws RemoteException, InterruptedException {
        return outputs(spec, readStatus());
    }

    /** Returns the outputs like {@link #outputs(EngineSpec)}, given a status that is still current. */
    public Entries outputs(EngineSpec spec, EngineStatus status) throws RemoteException, InterruptedException {
        Entries outputs = EngineOutputs.of(status, facts());
        return spec.tls().isPresent()
                ? EngineOutputs.withCertificateExpiry(outputs, EngineFiles.readText(connection, TlsFiles.CERTIFICATE))
                : outputs;
    }

    private static Optional<String> findMismatch(Optional<String> configured, String attribute, String observed) {
        return configured
                .filter(desired -> !desired.equals(observed))
                .map(desired ->
                        "it is running with " + attribute + " \"" + observed + "\" instead of \"" + desired + "\"");
    }
}
