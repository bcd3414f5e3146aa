package io.skep.cli.simulation.releases;

import java.util.Map;
import java.util.Optional;

/**
 * The two rules of a hold. A value that was rolled back stays so until the user changes that value, and every other edit
 * applies. Another image, or {@code -lift}, ends the hold, and the apply then releases all that the files have.
 */
final class HoldKeepsValues implements ReleaseInvariant {

    private enum Hold {
        NONE,
        HELD,
        /** The swarm does not show whether there is one, as after a rollback that had nothing to change. */
        UNKNOWN
    }

    private Hold hold = Hold.NONE;
    private StackValues filesAtRollback = StackValues.of(Map.of());
    private StackValues restored = StackValues.of(Map.of());
    private boolean rollbackChangedSpec;

    @Override
    public Optional<String> findViolation(ObservedCommand command) {
        if (command.target().isPresent()) {
            noteRollback(command);
            return Optional.empty();
        } else if (command.isLift()) {
            hold = command.succeeded() ? Hold.NONE : hold;
            return Optional.empty();
        }
        boolean hasNewCode = command.isApply() && !command.files().images().equals(filesAtRollback.images());
        if (hasNewCode && hold != Hold.NONE) {
            hold = command.succeeded() ? Hold.NONE : Hold.UNKNOWN;
        }
        return switch (hold) {
            case NONE ->
                command.isApply() && command.succeeded() ? compare(command, command.files()) : Optional.empty();
            case HELD -> checkHeld(command);
            case UNKNOWN -> Optional.empty();
        };
    }

    private void noteRollback(ObservedCommand command) {
        rollbackChangedSpec |= command.changedSpec();
        if (command.failed() || (hold == Hold.HELD && command.succeeded() && !rollbackChangedSpec)) {
            return;
        }
        hold = command.succeeded() && rollbackChangedSpec ? Hold.HELD : Hold.UNKNOWN;
        filesAtRollback = command.files();
        restored = command.after().values();
        rollbackChangedSpec &= command.wasKilled();
    }

    private Optional<String> checkHeld(ObservedCommand command) {
        StackValues expected = restored.withEdits(filesAtRollback, command.files());
        if (command.isApply() && command.succeeded()) {
            return compare(command, expected);
        }
        StackValues values = command.after().values().withoutReplicas();
        return values.byKey().keySet().stream()
                .filter(key -> values.get(key).equals(filesAtRollback.get(key))
                        && !values.get(key).equals(restored.get(key)))
                .map(key -> key + " has " + values.get(key) + " again, which was rolled back")
                .findFirst();
    }

    private Optional<String> compare(ObservedCommand command, StackValues expected) {
        return command.after().values().equals(expected)
                ? Optional.empty()
                : Optional.of("with the hold " + hold + ", the swarm has "
                        + command.after().values() + ", and not " + expected);
    }
}
