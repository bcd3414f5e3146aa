package io.skep.cli.simulation.releases;

import io.skep.cli.simulation.releases.StackObserver.Snapshot;
import io.skep.cli.simulation.releases.StackObserver.TaskTrace;
import java.util.List;
import java.util.Optional;

/**
 * One command, and what the swarm did meanwhile.
 *
 * @param exitCode empty if the process was killed
 * @param files what the project's files ask for
 * @param target the release that a rollback is to restore
 * @param canHaveImages whether every node had, or could pull with the user's login, every image that the command may need
 * @param changedSpec whether a service had another spec at some moment
 */
record ObservedCommand(
        String line,
        Optional<Integer> exitCode,
        String output,
        StackValues files,
        Optional<KnownRelease> target,
        boolean canHaveImages,
        Snapshot before,
        Snapshot after,
        boolean changedSpec,
        List<TaskTrace> tasks) {

    boolean isApply() {
        return line.startsWith("apply");
    }

    boolean isLift() {
        return line.startsWith("rollback -lift");
    }

    boolean succeeded() {
        return exitCode.equals(Optional.of(0));
    }

    boolean wasKilled() {
        return exitCode.isEmpty();
    }

    boolean failed() {
        return !succeeded() && !wasKilled();
    }
}
