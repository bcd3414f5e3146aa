package io.skep.cli.simulation;

import io.skep.cli.readback.ClusterReadBack;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.apply.ReadBack;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.retry.RetryPolicy;
import java.util.function.Consumer;

/**
 * The read-back of {@code skep apply}. Its requests meet no new faults, so that a seed keeps aiming at the same steps.
 *
 * @param setIntercepting turns the harness's interception of requests off and on
 */
record UndisturbedReadBack(Consumer<Boolean> setIntercepting) implements ReadBack {

    @Override
    public Baseline readBaseline(Plan plan, ReadContext context) throws InterruptedException {
        Baseline baseline = undisturbed(() -> new ClusterReadBack(1).readBaseline(plan, context));
        return reach -> undisturbed(() -> baseline.compare(reach));
    }

    private <T> T undisturbed(RetryPolicy.Probe<T, RuntimeException> read) throws InterruptedException {
        setIntercepting.accept(false);
        try {
            return read.run();
        } finally {
            setIntercepting.accept(true);
        }
    }
}
