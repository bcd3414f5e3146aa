package io.skep.cli.simulated.promises;

import io.skep.cli.simulation.Trial;
import io.skep.plans.core.model.Change;
import java.util.List;
import java.util.Optional;

/** 6. After a successful apply in a calm world the next plan is empty and nothing is written. */
public final class NothingMoreToDo implements Promise {

    private int writes;

    @Override
    public Optional<String> broken(Trial trial, Trial.Ending ending) throws InterruptedException {
        boolean wrote = trial.writes() != writes;
        writes = trial.writes();
        // An apply that found nothing to do is that next plan itself.
        if (!ending.complete() || !ending.goal() || (!wrote && changes(ending).isEmpty())) {
            return Optional.empty();
        }
        Trial.Ending again = trial.perform(ending.operation());
        List<Change> changes = changes(again);
        if (again.plan().isEmpty() || !changes.isEmpty()) {
            return Optional.of("the next plan is " + changes + again.refusal() + again.failure());
        }
        return trial.writes() == writes ? Optional.empty() : Optional.of("an empty plan wrote something");
    }

    private static List<Change> changes(Trial.Ending ending) {
        return ending.plan().stream()
                .flatMap(plan -> plan.changes().stream())
                .filter(change -> !(change instanceof Change.NoOp))
                .toList();
    }
}
