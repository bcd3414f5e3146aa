package io.skep.cli.context;

import io.skep.plans.core.config.VariableInput;
import io.skep.plans.core.state.State;
import io.skep.plans.core.store.BackendStateStore;
import io.skep.plans.core.workspace.Workspace;
import io.skep.plans.failure.UserError;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The state lineages of the topology's other workspaces. Commands check them before treating a host that is not in the
 * current state as an orphan.
 *
 * <p>Hosts are tagged with the topology's name plus their workspace's name, so the hosts of two workspaces normally
 * have different tags. They can have the same tag only if the topology's name was changed after they were created.
 *
 * @param workspaceByLineage the workspace names by the lineage of their state
 * @param readErrors the reason why a workspace's lineage could not be read, by workspace name
 */
public record OtherWorkspaces(SortedMap<String, String> workspaceByLineage, SortedMap<String, String> readErrors) {

    /** Reads the other workspaces' states, using the given variables. Changes nothing. */
    public static OtherWorkspaces of(SkepCommand skep, List<VariableInput> inputs) {
        Workspace current = skep.workspace();
        TreeMap<String, String> workspaceByLineage = new TreeMap<>();
        TreeMap<String, String> readErrors = new TreeMap<>();
        for (String name : Workspaces.ofBackendOrLocal(skep, current, inputs).names()) {
            if (name.equals(current.name())) {
                continue;
            }
            try {
                readLineage(BackendConfig.forWorkspace(new Workspace(name, current.skepDirectory()), skep, inputs)
                                .store())
                        .ifPresent(lineage -> workspaceByLineage.put(lineage, name));
            } catch (UserError | UncheckedIOException e) {
                readErrors.put(name, String.valueOf(e.getMessage()));
            }
        }
        return new OtherWorkspaces(workspaceByLineage, readErrors);
    }

    /** Returns the state's lineage. If the state is damaged, takes the lineage from the part that is still readable. */
    private static Optional<String> readLineage(BackendStateStore store) {
        try {
            return store.load().map(State::lineage);
        } catch (UserError e) {
            return Optional.of(store.salvage().state().orElseThrow(() -> e).lineage());
        }
    }

    /** Fails if the lineage belongs to another workspace, which owns the resources tagged with it. */
    public void requireUnowned(String lineage, SkepCommand skep) {
        String owner = workspaceByLineage.get(lineage);
        if (owner != null) {
            throw new UserError("The state with lineage " + lineage + " is not lost: it belongs to workspace \"" + owner
                    + "\". Nothing was changed. To inspect it, run: " + skep.invocationIn(owner) + " plan");
        }
    }

    /** Fails if another workspace's state is unreadable, because the lineage may belong to it. */
    public void requireAllReadable(String lineage, SkepCommand skep) {
        if (!readErrors.isEmpty()) {
            String name = readErrors.firstKey();
            throw new UserError("The state of workspace \"" + name + "\" cannot be read, and lineage " + lineage
                    + " may belong to it. Nothing was changed. To repair that state, run: " + skep.invocationIn(name)
                    + " recover\n" + readErrors.get(name));
        }
    }
}
