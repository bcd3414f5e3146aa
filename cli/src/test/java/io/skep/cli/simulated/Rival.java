package io.skep.cli.simulated;

import io.skep.plans.core.apply.ApplyOperation;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.runtime.StopSignal;
import io.skep.plans.failure.StateLockedException;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A second process with a saved plan for the same state. It tries to apply that plan before every operation of the
 * process that holds the lock.
 */
public final class Rival {

    private Optional<Plan> saved = Optional.empty();

    /** Sets the saved plan, which is empty if planning was refused. */
    public void saves(Optional<Plan> plan) {
        saved = plan;
    }

    /** Removes and returns the saved plan for a regular apply. It is no longer attempted concurrently. */
    public Optional<Plan> takes() {
        Optional<Plan> plan = saved;
        saved = Optional.empty();
        return plan;
    }

    /** Attempts to apply the saved plan, and returns whether there is one and its apply got past the state lock. */
    public boolean getsIn(Supplier<OperationContext> setting) throws InterruptedException {
        Optional<Plan> plan = takes();
        try {
            if (plan.isPresent()) {
                new ApplyOperation(setting.get(), new StopSignal()).run(plan.get());
            }
            return plan.isPresent();
        } catch (StateLockedException refused) {
            return false;
        } catch (RuntimeException further) {
            return true;
        } finally {
            saved = plan;
        }
    }
}
