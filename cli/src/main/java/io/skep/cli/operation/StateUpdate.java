package io.skep.cli.operation;

import io.skep.cli.context.LockOptions;
import io.skep.cli.context.SkepCommand;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateLock;
import io.skep.plans.core.store.BackendStateStore;
import io.skep.plans.failure.UserError;
import java.util.function.UnaryOperator;

/** A change of what is recorded, and of nothing else: under the lock, with a serial and a generation of its own. */
public final class StateUpdate {
    private StateUpdate() {}

    /** Makes it, unless it changes nothing or is only tried; returns what the state is, or would be. */
    public static State make(SkepCommand skep, LockOptions options, String operation, boolean tried, UnaryOperator<State> change)
            throws InterruptedException {
        BackendStateStore store = skep.store();
        try (StateLock _ = options.take(store, operation)) {
            State before = store.load().orElseThrow(StateUpdate::nothingYet);
            State after = change.apply(before);
            return tried || after.equals(before) ? after : store.replace(before, after);
        }
    }

    public static UserError nothingYet() {
        return new UserError("Nothing was applied here yet, so nothing is recorded. To begin, type: skep apply");
    }
}
