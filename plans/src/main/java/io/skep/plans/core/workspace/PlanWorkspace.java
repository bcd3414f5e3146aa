package io.skep.plans.core.workspace;

import io.skep.plans.core.config.StateSettings;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.failure.StalePlanException;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Binds a plan to the workspace that it was created in. The workspace is an input of the topology, so it is saved among the sources. */
public final class PlanWorkspace {

    /**
     * The source name under which the workspace is saved; no topology file can have it. Plans of the default workspace,
     * and those of earlier releases, have no such source.
     */
    private static final String SOURCE = ".skep/workspace";

    private PlanWorkspace() {}

    /** Returns the topology with the workspace among its sources. */
    public static Topology recordIn(Topology topology, Workspace workspace) {
        if (workspace.isDefault()) {
            return topology;
        }
        SortedMap<String, String> sources = new TreeMap<>(topology.sources());
        sources.put(SOURCE, workspace.name());
        return new Topology(
                topology.name(),
                topology.resources(),
                topology.outputs(),
                sources,
                topology.variables(),
                topology.digest(),
                topology.directives());
    }

    /** Fails with {@link StalePlanException} unless the plan belongs to the workspace of these settings. */
    public static void check(Plan plan, StateSettings selected, String program) {
        String workspace = Optional.ofNullable(plan.sources().get(SOURCE))
                .orElseGet(() -> workspaceFromName(plan.topology(), selected));
        if (!workspace.equals(selected.workspace())) {
            throw new StalePlanException("The plan was created in the workspace \"" + workspace + "\", but \""
                    + selected.workspace() + "\" is selected. Nothing was changed. Set " + Workspace.VARIABLE + "="
                    + workspace + ", or run: " + program + " workspace select " + workspace);
        }
    }

    /** Derives the workspace from a topology's name, which ends with the workspace unless that is the default one. */
    private static String workspaceFromName(String plannedName, StateSettings selected) {
        if (!selected.name().declared()) {
            return plannedName.endsWith("-" + selected.workspace()) ? selected.workspace() : Workspace.DEFAULT;
        } else if (plannedName.equals(selected.topology())) {
            return selected.workspace();
        }
        String prefix = selected.name().text() + "-";
        return plannedName.startsWith(prefix) ? plannedName.substring(prefix.length()) : Workspace.DEFAULT;
    }
}
