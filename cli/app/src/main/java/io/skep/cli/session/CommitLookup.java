package io.skep.cli.session;

import io.skep.cli.context.SkepCommand;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanResult;
import io.skep.plans.local.GitCommit;
import io.skep.plans.local.GitWorkTree;
import io.skep.plans.resource.Kinds;
import java.util.Optional;

/** Reads the topology's commit while a plan is made. Only a plan that changes a service waits for it. */
record CommitLookup(FanOut.Pending<Optional<GitCommit>, RuntimeException> task) implements AutoCloseable {

    static CommitLookup start(SkepCommand skep, PlanOptions options) {
        return new CommitLookup(FanOut.start(() -> options.mode() == PlanOptions.Mode.NORMAL
                ? GitWorkTree.commitOf(skep.directory(), skep.context().environment())
                : Optional.empty()));
    }

    PlanResult addTo(PlanResult result) throws InterruptedException {
        Optional<Plan> plan = result.plan().filter(CommitLookup::changesService);
        return plan.isPresent() ? result.withPlan(plan.get().withCommit(task.get())) : result;
    }

    private static boolean changesService(Plan plan) {
        return plan.steps().stream().anyMatch(step -> step.step().address().is(Kinds.SERVICE));
    }

    @Override
    public void close() {
        task.close();
    }
}
