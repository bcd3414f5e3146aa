package io.skep.cli.simulated.promises;

import io.skep.cli.simulation.Trial;
import io.skep.plans.core.model.Change;
import java.util.List;
import java.util.Optional;

/** Guarantee 6: after a successful apply without faults, the next plan is empty and applying it writes nothing. */
public final class NothingMoreToDo implements Promise {

    private int writes;

    @Override
    public Optional<String> broken(Trial trial, Trial.Ending ending) throws InterruptedException {
        boolean wrote = trial.writes() != writes;
        writes = trial.writes();
        // An apply that had nothing to do already shows that the plan is empty.
        if (!ending.complete() || !ending.goal() || (!wrote && changes(ending).isEmpty())) {
            return Optional.empty();
        }
        Trial.Ending again = trial.perform(ending.operation());
        List<Change> changes = changes(again);
        if (again.plan().isEmpty() || !changes.isEmpty()) {
            return Optional.of("the next plan is " + changes + again.refusal() + again.failure());
        }
        return trial.writes() == writes ? Optional.empty() : Optional.of("applying an empty plan wrote to a host or swarm");
    }

    private static List<Change> changes(Trial.Ending ending) {
        return ending.plan().stream()
                .flatMap(plan -> plan.changes().stream())
                .filter(change -> !(change instanceof Change.NoOp))
                .toList();
    }
}
