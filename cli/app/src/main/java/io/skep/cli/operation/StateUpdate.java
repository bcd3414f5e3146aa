package io.skep.cli.operation;

import io.skep.cli.context.SkepCommand;
import io.skep.cli.session.LockOptions;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateLock;
import io.skep.plans.core.store.BackendStateStore;
import io.skep.plans.failure.UserError;
import java.util.function.UnaryOperator;

/** Modifies only the state, not real resources. Each update holds the lock and gets its own serial and generation. */
public final class StateUpdate {
    private StateUpdate() {}

    /**
     * Applies a change and returns the resulting state. Nothing is written in a dry run, or if the state is unchanged.
     */
    public static State apply(
            SkepCommand skep, LockOptions options, String operation, boolean dryRun, UnaryOperator<State> change)
            throws InterruptedException {
        BackendStateStore store = skep.store();
        try (StateLock _ = options.acquire(store, operation)) {
            State before = store.load().orElseThrow(StateUpdate::noStateError);
            State after = change.apply(before);
            return dryRun || after.equals(before) ? after : store.replace(before, after);
        }
    }

    public static UserError noStateError() {
        return new UserError("No state exists yet. Run `skep apply` first.");
    }
}
