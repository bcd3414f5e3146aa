package io.skep.provision.engine.daemon;

import static io.skep.plans.warning.ProgressWarnings.HOST_STEP_INCOMPLETE;

import io.skep.plans.effect.Effect;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.TimeLimits;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.spec.EngineSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Restarts or stops an engine on behalf of a step. Steps have no other way to do so, and get an instance from {@link #around}.
 *
 * <p>If the engine is in use and the plan did not declare a restart, this class refuses the restart. Otherwise it lists the
 * running standalone containers in a file on the host, and starts those containers again afterward.
 */
public final class EngineDowntime {

    /**
     * An empty file on the host, which an apply creates when it postpones a restart, or refuses one that its plan did not declare. The next
     * refresh finds the file, so the next plan includes the restart. The file is under {@code /run} so that a reboot, which
     * restarts the engine too, removes it.
     */
    public static final String RESTART_MARKER = "/run/skep-restart-due";

    /** The files that {@link #around} may read. */
    public static final List<String> READ_PATHS = List.of(RESTART_MARKER, StandaloneContainers.RECORD);

    /**
     * The shortest time that a restart script waits for the engine. The scripts have one exit code for an engine that failed and
     * for one that is too slow. So a failure that took at least this long is reported as a timeout.
     */
    private static final Duration SHORTEST_START_LIMIT = Duration.ofSeconds(30);

    private final EngineHost host;
    private final EngineStatus status;

    /** Whether {@link StandaloneContainers#RECORD} lists containers to start after the work, from this run or an interrupted one. */
    private boolean containersRecorded;

    /** The part of a step that may restart the engine. It returns the step's outputs. */
    @FunctionalInterface
    public interface Work {
        Entries run(EngineDowntime downtime) throws RemoteException, InterruptedException;
    }

    private EngineDowntime(EngineHost host, EngineStatus status) {
        this.host = host;
        this.status = status;
    }

    /**
     * Runs the work, and then starts the stopped standalone containers, even if the work has failed. That includes containers
     * that an earlier, interrupted run left stopped.
     *
     * @param reader a connection that has prefetched {@link #READ_PATHS}
     * @param status the engine's status before the work
     */
    public static Entries around(EngineHost host, ReadOnlyConnection reader, EngineStatus status, Work work)
            throws RemoteException, InterruptedException {
        EngineDowntime downtime = new EngineDowntime(host, status);
        // An engine that does not respond cannot say whether it has containers, so assume that it may.
        boolean notResponding = status.installed() && status.daemon().isEmpty();
        boolean mayHaveContainers = status.hasContainers() || notResponding;
        downtime.containersRecorded = mayHaveContainers && StandaloneContainers.isRecorded(reader);
        // If an earlier apply refused a restart and this step declares one, the marker goes once the work has
        // succeeded.
        boolean removesMarker = downtime.isDeclared() && isRestartDue(reader, status);
        Entries outputs;
        try {
            outputs = work.run(downtime);
        } catch (UserError | RemoteException failure) {
            try {
                downtime.startContainers();
            } catch (RemoteException alsoFailed) {
                failure.addSuppressed(alsoFailed);
            }
            throw failure;
        }
        downtime.startContainers();
        if (removesMarker) {
            downtime.forgetPostponed();
        }
        return outputs;
    }

    /**
     * Returns whether the engine is in use and still needs a restart that an earlier apply refused. See {@link #RESTART_MARKER}.
     */
    public static boolean isRestartDue(ReadOnlyConnection reader, EngineStatus status)
            throws RemoteException, InterruptedException {
        return status.isInUse() && reader.download(RESTART_MARKER).isPresent();
    }

    /** Returns whether the plan says that the running step may take the engine down. */
    public boolean isDeclared() {
        return host.context().declaredEffects().stream()
                .filter(effect -> effect.subject().equals(host.engine().host()))
                .anyMatch(effect -> effect instanceof Effect.EngineDown || effect instanceof Effect.StartsEngine);
    }

    /** Fails if the engine is in use and the plan did not declare its restart. A step calls this before it changes any file. */
    public void checkDeclared() throws RemoteException, InterruptedException {
        if (!isDeclared() && isInUse()) {
            host.connection().upload(new byte[0], RESTART_MARKER, "0644");
            throw new UserError(
                    host.name()
                            + ": Docker Engine needs a restart that the plan did not show, so it was not restarted. The next plan shows the restart.",
                    NextStep.skep("apply"));
        }
    }

    /**
     * Returns whether the engine has containers or is in a swarm. In a step that declares no effect, {@code status} may date from
     * the refresh, and a user may have started a container since then. So if the engine was idle, this reads its status again.
     */
    private boolean isInUse() throws RemoteException, InterruptedException {
        return status.isInUse()
                || (status.daemon().isPresent() && host.readStatus().isInUse());
    }

    /**
     * Checks that the plan declared the downtime, and records the running containers. Call this before anything that may stop the
     * engine's containers, such as a package's script or a reboot.
     */
    public void begin() throws RemoteException, InterruptedException {
        checkDeclared();
        if (status.hasContainers()) {
            new StandaloneContainers(host).record();
            containersRecorded = true;
        }
    }

    private void startContainers() throws RemoteException, InterruptedException {
        if (containersRecorded) {
            new StandaloneContainers(host).startAfterRestart();
        }
    }

    /** Starts or restarts the engine. Returns the problem if it does not come up as the spec describes. */
    public Optional<String> restartAndVerify(EngineSpec spec) throws RemoteException, InterruptedException {
        return restartAndVerify(spec, /* reopenSockets= */ false);
    }

    /**
     * Starts or restarts the engine. Returns the problem if it does not come up as the spec describes.
     *
     * @param reopenSockets whether to reopen the engine's sockets because their addresses have changed
     */
    public Optional<String> restartAndVerify(EngineSpec spec, boolean reopenSockets)
            throws RemoteException, InterruptedException {
        Optional<String> problem = restart(spec, reopenSockets);
        return problem.isPresent() ? problem : host.checkHealth(host.readStatus(), spec);
    }

    /** Starts or restarts the engine, and returns the problem if it does not respond. The caller must check its health. */
    public Optional<String> restart(EngineSpec spec, boolean reopenSockets)
            throws RemoteException, InterruptedException {
        begin();
        ServiceControl service = host.service();
        if (spec.isRootless() && spec.dataRoot().known().isPresent()) {
            EngineFiles.requireSuccess(host.connection()
                    .run(RootlessService.createDataRootCommand(
                            spec.dataRoot().known().get())));
        }
        Instant start = host.context().now();
        CommandResult output = runRestart(reopenSockets ? service.reopen() : service.restart());
        Duration waited = Duration.between(start, host.context().now());
        if (!output.isSuccess() && waited.compareTo(TimeLimits.scale(SHORTEST_START_LIMIT)) >= 0) {
            return Optional.of("it was not up after " + waited.toSeconds() + " s " + TimeLimits.HINT + ". Its log: "
                    + host.readFailureLog());
        }
        // Only the script that reopens the sockets prints to standard output: the socket unit's log, if that unit
        // fails.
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
            return refusal.isPresent() ? refusal : Optional.of(host.readFailureLog());
        }
        return Optional.empty();
    }

    /** Returns whether a package that was installed without a restart has left {@link #RESTART_MARKER}. */
    public boolean isPostponed() throws RemoteException, InterruptedException {
        return host.connection().download(RESTART_MARKER).isPresent();
    }

    /** Removes {@link #RESTART_MARKER} after a restart. */
    public void forgetPostponed() throws RemoteException, InterruptedException {
        EngineFiles.requireSuccess(host.connection().run(TlsFiles.removeCommand(RESTART_MARKER)));
    }

    /** Restarts containerd after an installation that did not. The containers keep running, but older engines restart with it. */
    public void restartContainerd() throws RemoteException, InterruptedException {
        begin();
        CommandResult result = host.connection().run(EngineService.RESTART_CONTAINERD);
        if (!result.isSuccess()) {
            // The engine's own start decides whether the installation works, and that failure can be rolled back.
            host.context()
                    .warnNow(
                            HOST_STEP_INCOMPLETE,
                            "containerd did not restart on " + host.name() + ": "
                                    + result.stderr().strip());
        }
    }

    private CommandResult runRestart(Command restart) throws RemoteException, InterruptedException {
        try {
            return host.connection().run(restart);
        } catch (RemoteException e) {
            if (e.retryable() || !e.isOutcomeUnknown()) {
                throw e;
            }
            throw RemoteException.outcomeUnknown(
                            host.name() + ": Docker Engine did not start " + TimeLimits.within(restart.timeout())
                                    + ". It may still be starting",
                            e)
                    .advising(
                            NextStep.manual("Read the engine's log on " + host.name()
                                    + "; with systemd, run `journalctl -u docker`."),
                            TimeLimits.raise());
        }
    }

    /** A new engine starts with the flags that an earlier installation has left behind. */
    private Optional<NextStep> adviceOnOwnersFlags() throws RemoteException, InterruptedException {
        EngineSnapshot snapshot = host.snapshot();
        List<String> files = snapshot.setup().flags(snapshot.files()).stream()
                .map(HostSetup.Flag::file)
                .filter(file -> file.startsWith("/etc/"))
                .distinct()
                .toList();
        return files.isEmpty()
                ? Optional.empty()
                : Optional.of(NextStep.manual("Correct the engine's settings, or the flags that dockerd gets from "
                        + String.join(" and ", files) + " on " + host.name() + "."));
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
        EngineFiles.requireSuccess(host.connection().run(EngineFiles.RESTORE));
        NextStep advice = reason.contains(TimeLimits.HINT)
                ? TimeLimits.raise()
                : NextStep.manual("Correct the engine's settings.");
        if (!restart) {
            host.connection().run(host.service().stop());
            return new UserError(
                    host.name() + ": Docker Engine does not start with these settings: " + reason
                            + ". The settings were rolled back",
                    reason.contains(TimeLimits.HINT)
                            ? advice
                            : adviceOnOwnersFlags().orElse(advice));
        }
        boolean recovered = host.connection()
                .run(reopenSockets ? host.service().reopen() : host.service().restart())
                .isSuccess();
        return new UserError(
                host.name() + ": Docker Engine does not work with the new settings: " + reason
                        + ". The previous settings were restored, "
                        + (recovered
                                ? "and the engine is running with them"
                                : "but the engine does not start with them either: " + host.readFailureLog()),
                advice);
    }
}
