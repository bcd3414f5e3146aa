package io.skep.cli.simulation.releases;

import io.skep.cli.scenarios.harness.TopologyShape;
import io.skep.cli.terminal.ExitCode;
import java.util.Optional;

/**
 * A command whose images can be had succeeds, unless it releases an image that crashes. That release fails, and goes
 * back. Without this rule, refusing everything would satisfy the others.
 */
final class ReleasesGoThrough implements ReleaseInvariant {
    private boolean isSettled;

    @Override
    public Optional<String> findViolation(ObservedCommand command) {
        boolean wasSettled = isSettled;
        boolean isRelease = command.isApply() || command.target().isPresent();
        if (isRelease && (command.changedSpec() || command.succeeded())) {
            isSettled = command.succeeded();
        }
        if (command.exitCode().equals(Optional.of(ExitCode.BUG.number()))
                || (!command.wasKilled() && command.output().contains("a bug in skep"))) {
            return Optional.of("the command met a bug");
        } else if (command.output().contains(TopologyShape.SECRET_PREFIX)) {
            return Optional.of("the command printed a password");
        } else if (command.isApply()
                && command.succeeded()
                && crashes(command.after().values())) {
            return Optional.of("the apply succeeded, and left " + command.after());
        } else if (!command.failed() || !command.canHaveImages()) {
            return Optional.empty();
        } else if (!command.isApply() || !crashes(command.files())) {
            return Optional.of("the command failed, although its images can be had")
                    .filter(_ -> isRelease || wasSettled);
        }
        boolean wentBack = command.after().isConverged()
                && command.after()
                        .values()
                        .code()
                        .equals(command.before().values().code());
        return wentBack || !wasSettled
                ? Optional.empty()
                : Optional.of("the release failed, and left " + command.after() + " in place of " + command.before());
    }

    private static boolean crashes(StackValues values) {
        return values.images().byKey().values().stream().anyMatch(StackProject::crashes);
    }
}
