package io.skep.cli.simulated;

import io.skep.plans.core.apply.ApplyOperation;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.runtime.StopSignal;
import io.skep.plans.failure.StateLockedException;
import java.util.Optional;
import java.util.function.Supplier;

/** Somebody else with a saved plan of the same state, who tries to apply it before every act of another process that holds the lock. */
public final class Rival {

    private Optional<Plan> saved = Optional.empty();

    /** From now on there is such a plan, or none where it was refused. */
    public void saves(Optional<Plan> plan) {
        saved = plan;
    }

    /** The plan, for an apply in its own turn; it is not tried any more. */
    public Optional<Plan> takes() {
        Optional<Plan> plan = saved;
        saved = Optional.empty();
        return plan;
    }

    /** Whether there is a plan and its apply got past the lock. */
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
