package io.skep.drivers.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.local.LocalPaths;
import io.skep.plans.provider.object.WrittenFile;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The files on this machine that the providers' resources of a plan remove and write. A replacement does both. */
record FileChanges(List<Touch> removals, List<Touch> writes) {

    /** One step that removes or writes a file. */
    record Touch(Address resource, WrittenFile file, Node step) {}

    static FileChanges in(StepGraph graph, PlanContext context, LocalPaths paths) {
        List<Touch> removals = new ArrayList<>();
        List<Touch> writes = new ArrayList<>();
        for (Address resource : context.providerResources()) {
            Change change = context.change(resource);
            Optional<WrittenFile> before = context.observed(resource) instanceof Observed.Present present
                    ? WrittenFile.of(present.outputs(), paths)
                    : Optional.empty();
            if (change.destroys()) {
                before.ifPresent(file -> removals.add(new Touch(resource, file, removalStep(graph, change))));
            }
            WrittenFile.of(change.valuesAfter().orElse(Entries.NONE), paths)
                    .ifPresent(file -> writes.add(
                            new Touch(resource, file, graph.steps(resource).getLast())));
        }
        return new FileChanges(removals, writes);
    }

    private static Node removalStep(StepGraph graph, Change change) {
        return change instanceof Change.Replace replace && replace.createBeforeDestroy()
                ? graph.steps().stream()
                        .filter(node -> node.step().address().isDeposed()
                                && node.step().address().withoutDeposedSuffix().equals(change.address()))
                        .findFirst()
                        .orElseThrow()
                : graph.steps(change.address()).getFirst();
    }

    Optional<Touch> removalOf(Path path) {
        return removals.stream()
                .filter(touch -> touch.file().path().equals(path))
                .findFirst();
    }

    Optional<Touch> writeOf(Path path) {
        return writes.stream().filter(touch -> touch.file().path().equals(path)).findFirst();
    }
}
