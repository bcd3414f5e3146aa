package io.skep.swarm.manager;

import io.skep.plans.apply.Ownership;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.effect.WithoutEffect;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/**
 * Keeps an engine's {@code swarm} directory from being erased. A manager's directory may be the only copy of its swarm,
 * and {@code docker swarm leave --force} deletes it, so skep never advises that command.
 */
public final class SwarmDirectory {

    // Copying a log that is in use is safe. A partial write at its end is not a valid entry yet, and the engine repairs
    // it at startup.
    private static final String COPY_SCRIPT = """
            [ -e "$2" ] && exit 0
            rm -rf "$2.part" && cp -a "$1/swarm" "$2.part" && mv "$2.part" "$2"
            """;

    private SwarmDirectory() {}

    /** Returns the path of the safety copy that is made before a manager's directory is modified. */
    public static String copyPath(String dataRoot, String suffix) {
        return dataRoot + "/swarm-before-" + suffix;
    }

    /** Returns a command that copies the directory while the engine is running, unless the copy exists. */
    public static Command copy(String dataRoot, String suffix) {
        return Command.mutating("sh", "-c", COPY_SCRIPT, "sh", dataRoot, copyPath(dataRoot, suffix))
                .withTimeout(Duration.ofMinutes(10));
    }

    /**
     * Returns a command for the user that takes a host out of its swarm, by renaming the {@code
     * swarm} directory.
     */
    @WithoutEffect("only advises the command")
    public static NextStep setAside(Address host, String dataRoot) {
        return new NextStep.RunOnHost(
                host.label(),
                "systemctl stop docker.socket docker && "
                        + Command.quoteAll(List.of("mv", dataRoot + "/swarm", copyPath(dataRoot, "")))
                        + "$(date +%s) && systemctl start docker");
    }

    /** Returns the steps for a swarm whose remaining managers all fail to start, given their hosts' data roots. */
    static List<NextStep> stepsAfterDamage(SortedMap<Address, String> dataRoots) {
        List<NextStep> steps = new ArrayList<>();
        steps.add(NextStep.manual(
                "If the error has a cause that you can fix, such as a full disk, fix it and restart the engine."
                        + " If the Raft log is damaged, run `skep swarm restore FILE -host="
                        + dataRoots.firstKey().label()
                        + "`. Continue only without a backup, to set the log aside and start a new, empty swarm."));
        dataRoots.forEach((host, dataRoot) -> steps.add(setAside(host, dataRoot)));
        steps.add(NextStep.skep("apply"));
        return steps;
    }

    /** Returns the steps after which a host in another swarm is free to join this state's. None erases that swarm. */
    public static List<NextStep> stepsToLeave(ReadContext context, Address host, Membership membership)
            throws RemoteException, InterruptedException {
        List<NextStep> ofWorkspace = OwningWorkspace.steps(
                context,
                membership.cluster().labels().path(Ownership.TOPOLOGY_LABEL).asString(""));
        if (!ofWorkspace.isEmpty()) {
            return ofWorkspace;
        }
        // Advise leaving only to an active worker. A manager that is locked, broken or still
        // starting does not report that it is a manager, so any other host may hold the swarm's
        // data.
        if (membership.isActive() && !membership.isManager()) {
            return List.of(
                    NextStep.manual("If " + host.label()
                            + " must stay a worker of that swarm, remove it from the topology instead."
                            + " The next command takes it out of that swarm, and stops its tasks."),
                    new NextStep.RunOnHost(host.label(), "docker swarm leave"));
        }
        return List.of(
                NextStep.manual(
                        host.label()
                                + " may hold the only copy of that swarm. To keep the swarm, manage it with `skep adopt`,"
                                + " or with `skep recover` if its state was lost. Continue only to give that swarm up:"
                                + " the next command stops every container on " + host.label()
                                + " and sets its copy of the swarm aside."
                                + " Once half of the managers are gone, the swarm is lost, with all its services, secrets and configs."),
                setAside(host, HostEngines.dataRoot(context, host)));
    }
}
