package io.skep.provision.engine.daemon;

import static io.skep.plans.warning.ProgressWarnings.WORKLOAD_DISRUPTED;

import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.Scripts;
import io.skep.plans.retry.TimeLimits;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.value.Value.Entries;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Starts a host's standalone containers again after skep has restarted its engine or machine. Without a restart policy,
 * they would stay stopped.
 *
 * <p>Before the restart, the running containers are written to the file {@link #RECORD} on the host. They stay listed
 * until they run again, so the list survives a reboot and an interrupted apply. The file also lists stopped containers
 * that must not start with the engine.
 */
public record StandaloneContainers(EngineHost host) {

    public static final String RECORD = "/var/lib/skep/stopped-containers";

    private static final String SCRIPT =
            TimeLimits.scaleScript(Scripts.load(StandaloneContainers.class, "containers.sh"));
    private static final Duration TIMEOUT = Duration.ofMinutes(30);

    /** A container may need one that starts after it, or a node that has only just become active. */
    private static final int ATTEMPTS = 3;

    private static final Duration RETRY_DELAY = Duration.ofSeconds(2);

    /**
     * The output {@code before_upgrade} of a node, which is set from just before its drain until it is active again.
     */
    private record NodeInOutage(Entries beforeUpgrade) {
        static final SpecReader<NodeInOutage> READER = SpecReader.of(NodeInOutage.class);
    }

    public static boolean isRecorded(ReadOnlyConnection reader) throws RemoteException, InterruptedException {
        return reader.download(RECORD).isPresent();
    }

    /** Records a host's running containers before something that may restart its engine. Returns empty if it has no containers. */
    public static Optional<StandaloneContainers> recordOn(EngineHost host)
            throws RemoteException, InterruptedException {
        if (!host.readStatus().hasContainers()) {
            return Optional.empty();
        }
        StandaloneContainers containers = new StandaloneContainers(host);
        containers.record();
        return Optional.of(containers);
    }

    /** Records the containers that run now, besides those that an earlier restart has left stopped. */
    public void record() throws RemoteException, InterruptedException {
        run("record");
    }

    /** Starts the recorded containers. While the node is drained, those that cannot start are left to the node's own step. */
    public void startAfterRestart() throws RemoteException, InterruptedException {
        Entries node = host.context().outputs(host.engine().node());
        if (NodeInOutage.READER.read(node).beforeUpgrade().entries().isEmpty()) {
            start();
        } else {
            tryStart("start-local")
                    .forEach(failure -> host.context().progress("not starting yet: container " + failure));
        }
    }

    /** Starts the recorded containers, and warns about each that does not start. Those are not tried again. */
    public void start() throws RemoteException, InterruptedException {
        List<String> failures = tryStart("start");
        for (int attempt = 1; attempt < ATTEMPTS && !failures.isEmpty(); attempt++) {
            host.context().sleep(RETRY_DELAY);
            failures = tryStart("start");
        }
        for (String failure : failures) {
            warn("could not start container " + failure
                    + ". Fix the cause, then run `docker start` for it on the host");
        }
        if (!failures.isEmpty()) {
            run("forget");
        }
    }

    /** Returns the name of each container that is still stopped, with the reason. */
    private List<String> tryStart(String action) throws RemoteException, InterruptedException {
        Map<String, List<String>> answers = run(action);
        if (answers.containsKey("started")) {
            host.context()
                    .note("containers started again on " + host.name() + ": "
                            + String.join(", ", answers.get("started")));
        }
        for (String name : answers.getOrDefault("gone", List.of())) {
            warn("container " + name
                    + " no longer exists, as happens to one that was run with --rm. Run it again if you need it");
        }
        if (answers.containsKey("down")) {
            warn("the containers stay stopped until an apply has started the engine");
        }
        return answers.getOrDefault("failed", List.of());
    }

    private void warn(String problem) {
        host.context().warnNow(WORKLOAD_DISRUPTED, "after the restart on " + host.name() + ", " + problem);
    }

    private Map<String, List<String>> run(String action) throws RemoteException, InterruptedException {
        CommandResult result = host.connection()
                .run(Command.mutating("sh", "-c", SCRIPT, "sh", RECORD, action).withTimeout(TIMEOUT));
        if (!result.isSuccess()) {
            throw new RemoteException(
                            host.name() + ": cannot keep track of the containers that a restart stops: "
                                    + result.stderr().strip(),
                            false)
                    .advising(NextStep.manual("Fix " + host.name() + "."));
        }
        return Scripts.answers(result.stdout().lines());
    }
}
