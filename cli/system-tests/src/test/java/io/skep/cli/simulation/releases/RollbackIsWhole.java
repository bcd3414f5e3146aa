package io.skep.cli.simulation.releases;

import java.util.Optional;

/**
 * A rollback restores every service of its release, or changes nothing. If it is killed half way, no apply succeeds
 * before it is whole.
 */
final class RollbackIsWhole implements ReleaseInvariant {
    private Optional<KnownRelease> unfinished = Optional.empty();

    @Override
    public Optional<String> findViolation(ObservedCommand command) {
        if (command.target().isEmpty()) {
            return command.isApply() && command.succeeded()
                    ? unfinished.flatMap(release -> findDifference(release, command))
                    : Optional.empty();
        }
        unfinished = command.target().filter(_ -> command.wasKilled() && command.changedSpec());
        if (command.succeeded()) {
            return findDifference(command.target().orElseThrow(), command);
        }
        boolean keptTasks = command.after().tasks().containsAll(command.before().tasks());
        return command.failed() && (command.changedSpec() || !keptTasks)
                ? Optional.of("the rollback failed, and changed " + command.before() + " to " + command.after())
                : Optional.empty();
    }

    private static Optional<String> findDifference(KnownRelease release, ObservedCommand command) {
        return command.after().isConverged()
                        && release.isRestoredIn(command.after().values())
                ? Optional.empty()
                : Optional.of("the swarm has " + command.after() + ", and not " + release);
    }
}
