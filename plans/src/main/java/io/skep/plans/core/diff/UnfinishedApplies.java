package io.skep.plans.core.diff;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.state.RunChange;
import io.skep.plans.core.state.RunChange.Action;
import io.skep.plans.core.state.RunChange.Progress;
import io.skep.plans.core.state.RunRecord;
import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Traversal;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Tells drift from what an apply left half done. If an apply replaces a host and then fails, the files of the old host are
 * gone, although the state still lists them as complete. Only the history knows that the apply was about to write them again.
 *
 * @param runs the latest runs, newest first
 */
public record UnfinishedApplies(State state, List<RunRecord> runs) {

    /** How many runs to look back. */
    public static final int LOOKBACK = 10;

    private static final Set<Action> REAL_CHANGES = Set.of(Action.CREATE, Action.UPDATE, Action.REPLACE, Action.DELETE);

    /** Returns the drift without the resources that an apply did not get to after it had changed something that they depend on. */
    public List<Change> removeConsequences(List<Change> drift) {
        return drift.stream().filter(change -> !wasLeftBehind(change.address())).toList();
    }

    private boolean wasLeftBehind(Address address) {
        Set<Address> dependencies = dependenciesOf(address);
        for (RunRecord run : runs) {
            Optional<RunChange> own = run.changes().stream()
                    .filter(change -> change.address().equals(address) && REAL_CHANGES.contains(change.action()))
                    .findFirst();
            if (own.filter(change -> change.progress() == Progress.DONE).isPresent()) {
                return false;
            } else if (own.isPresent() && hasTouched(run, dependencies)) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasTouched(RunRecord run, Set<Address> resources) {
        return run.changes().stream()
                .anyMatch(change -> resources.contains(change.address())
                        && REAL_CHANGES.contains(change.action())
                        && change.progress() != Progress.NOT_STARTED);
    }

    /** Returns the direct and indirect dependencies that the state records. */
    private Set<Address> dependenciesOf(Address address) {
        return Traversal.from(state.dependencies(address), state::dependencies);
    }
}
