package io.skep.swarm.manager;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.failure.NextStep;
import io.skep.plans.topology.WorkspaceFiles;
import java.util.List;

/** Recognizes the swarm of another workspace of the same topology, whose name is the topology's with that workspace's appended. */
public final class OwningWorkspace {
    private OwningWorkspace() {}

    /**
     * Returns the steps for a host in the swarm of the given topology, or none if that cannot be another workspace's. No step moves
     * that swarm or its data.
     */
    public static List<NextStep> steps(ReadContext context, String owner) {
        String current = WorkspaceFiles.ofDataDirectory(context.dataDirectory()).workspace();
        String own = context.ownership().topology();
        String bare = current.equals(WorkspaceFiles.DEFAULT) ? own : own.replaceFirst("-" + current + "$", "");
        if (owner.equals(own) || !(owner.equals(bare) || owner.startsWith(bare + "-"))) {
            return List.of();
        }
        String other = owner.equals(bare) ? WorkspaceFiles.DEFAULT : owner.substring(bare.length() + 1);
        return List.of(
                NextStep.manual("To work on these servers, select their workspace, \"" + other + "\": pass -workspace="
                        + other + ", or run `skep workspace select " + other + "`."),
                NextStep.manual("To work on workspace \"" + current
                        + "\" instead, give it servers of its own: make their addresses variables, and set those in "
                        + current + ".skepvars."));
    }
}
