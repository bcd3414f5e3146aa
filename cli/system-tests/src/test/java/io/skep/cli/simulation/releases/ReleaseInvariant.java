package io.skep.cli.simulation.releases;

import java.util.Optional;

/** A rule that must hold after every command of a {@link ReleaseRun}. It may remember the earlier ones. */
interface ReleaseInvariant {

    /** Describes how the command violated this rule, or returns empty if the rule held. */
    Optional<String> findViolation(ObservedCommand command);
}
