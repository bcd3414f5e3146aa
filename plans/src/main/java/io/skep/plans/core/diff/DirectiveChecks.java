package io.skep.plans.core.diff;

import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import java.util.ArrayList;
import java.util.List;

/** Finds the options and the {@code removed} and {@code import} blocks that contradict each other or the topology. */
public record DirectiveChecks(ResourceTypes types) {

    public List<Diagnostic> check(Topology topology, PlanOptions options) {
        List<Diagnostic> diagnostics = new ArrayList<>();
        if (!options.replaces().isEmpty() && options.mode() != PlanOptions.Mode.NORMAL) {
            diagnostics.add(Diagnostic.error(
                    "Incompatible -replace option",
                    "-replace recreates a resource, but a destroy, refresh-only or import plan creates nothing."));
        }
        if (!options.refresh() && options.mode() == PlanOptions.Mode.REFRESH_ONLY) {
            diagnostics.add(Diagnostic.error(
                    "Incompatible refresh options",
                    "-refresh-only cannot be combined with -refresh=false, which skips the refresh."));
        }
        options.replaces().stream()
                .filter(text -> topology.resources().keySet().stream().anyMatch(resource -> resource.isInModule(text)))
                .forEach(module -> diagnostics.add(Diagnostic.error(
                                "Cannot replace a module",
                                "-replace accepts only resources, but " + module + " is a module.")
                        .withHint("Name the resources to replace, or use " + module
                                + ".* for all resources in the module.")));
        topology.directives().removals().stream()
                .filter(removal -> topology.resources().keySet().stream().anyMatch(removal.from()::includes))
                .forEach(removal -> diagnostics.add(Diagnostic.error(
                                "Removed resource is still declared",
                                removal.from() + " is listed in a removed block (" + removal.location()
                                        + "), but the topology still declares it.")
                        .withHint("Delete either its block or the removed block.")));
        topology.directives().removals().stream()
                .filter(removal -> !removal.destroy() && !removal.from().isModule())
                .filter(removal -> types.find(removal.from().kind()).isEmpty())
                .forEach(
                        removal -> diagnostics.add(
                                Diagnostic.error(
                                                "Removed block does not refer to a resource",
                                                removal.from() + " (" + removal.location()
                                                        + ") is not a resource itself, so the resources that it defines would still be destroyed.")
                                        .withHint(
                                                "Write a removed block for each of its resources. Run `skep state list` to see them.")));
        topology.directives().imports().forEach((address, importBlock) -> {
            if (!topology.resources().containsKey(address)) {
                diagnostics.add(Diagnostic.error(
                                "Import target is not declared",
                                "Cannot import \"" + importBlock.shownId() + "\" as " + address + " ("
                                        + importBlock.location() + "), because the topology declares no such resource.")
                        .withHint("Add a block with the resource's desired configuration."));
            }
        });
        return diagnostics;
    }
}
