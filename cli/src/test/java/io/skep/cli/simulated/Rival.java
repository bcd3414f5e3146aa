package io.skep.cli.simulated;

import io.skep.plans.apply.ApplyStory;
import io.skep.plans.apply.Setting;
import io.skep.plans.apply.Stop;
import io.skep.plans.failure.Locked;
import io.skep.plans.plan.Plan;
import java.util.Optional;
import java.util.function.Supplier;

/** Somebody else with a saved plan of the same state, who tries to apply it before every act of another process that holds the lock. */
final class Rival {

    private Optional<Plan> saved = Optional.empty();

    /** From now on there is such a plan, or none where it was refused. */
    void saves(Optional<Plan> plan) {
        saved = plan;
    }

    /** The plan, for an apply in its own turn; it is not tried any more. */
    Optional<Plan> takes() {
        Optional<Plan> plan = saved;
        saved = Optional.empty();
        return plan;
    }

    /** Whether there is a plan and its apply got past the lock. */
    boolean getsIn(Supplier<Setting> setting) throws InterruptedException {
        Optional<Plan> plan = takes();
        try {
            if (plan.isPresent()) {
                new ApplyStory(setting.get(), new Stop()).tell(plan.get());
            }
            return plan.isPresent();
        } catch (Locked refused) {
            return false;
        } catch (RuntimeException further) {
            return true;
        } finally {
            saved = plan;
        }
    }
}
