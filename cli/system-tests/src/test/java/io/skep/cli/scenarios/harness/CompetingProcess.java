package io.skep.cli.scenarios.harness;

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
public final class CompetingProcess {

    private Optional<Plan> savedPlan = Optional.empty();

    /** Sets the saved plan, which is empty if planning was refused. */
    public void savePlan(Optional<Plan> plan) {
        savedPlan = plan;
    }

    /** Removes and returns the saved plan for a regular apply. It is no longer attempted concurrently. */
    public Optional<Plan> takePlan() {
        Optional<Plan> plan = savedPlan;
        savedPlan = Optional.empty();
        return plan;
    }

    /** Attempts to apply the saved plan, and returns whether there is one and its apply got past the state lock. */
    public boolean tryApply(Supplier<OperationContext> context) throws InterruptedException {
        Optional<Plan> plan = takePlan();
        try {
            if (plan.isPresent()) {
                new ApplyOperation(context.get(), new StopSignal()).run(plan.get());
            }
            return plan.isPresent();
        } catch (StateLockedException e) {
            return false;
        } catch (RuntimeException e) {
            return true;
        } finally {
            savedPlan = plan;
        }
    }
}
