package io.skep.cli.session;

import io.skep.cli.context.SkepCommand;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanResult;
import io.skep.plans.local.GitCommit;
import io.skep.plans.local.GitWorkTree;
import io.skep.plans.resource.Kinds;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Reads the topology's commit while a plan is made. Only a plan that changes a service waits for it. */
record CommitLookup(FutureTask<Optional<GitCommit>> task) implements AutoCloseable {

    static CommitLookup start(SkepCommand skep, PlanOptions options) {
        FutureTask<Optional<GitCommit>> task = new FutureTask<>(() -> options.mode() == PlanOptions.Mode.NORMAL
                ? GitWorkTree.commitOf(skep.directory(), skep.context().environment())
                : Optional.empty());
        Thread.startVirtualThread(task);
        return new CommitLookup(task);
    }

    PlanResult addTo(PlanResult result) throws InterruptedException {
        Optional<Plan> plan = result.plan().filter(CommitLookup::changesService);
        try {
            return plan.isPresent() ? result.withPlan(plan.get().withCommit(task.get())) : result;
        } catch (ExecutionException e) {
            throw new IllegalStateException("cannot read the Git commit", e.getCause());
        }
    }

    private static boolean changesService(Plan plan) {
        return plan.steps().stream().anyMatch(step -> step.step().address().is(Kinds.SERVICE));
    }

    @Override
    public void close() {
        task.cancel(/* mayInterruptIfRunning= */ true);
    }
}
