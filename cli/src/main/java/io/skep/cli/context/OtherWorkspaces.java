package io.skep.cli.context;

import io.skep.plans.core.config.VariableInput;
import io.skep.plans.core.state.State;
import io.skep.plans.core.store.BackendStateStore;
import io.skep.plans.failure.UserError;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The lineages of the topology's other workspaces. Commands check them before treating a host that is not in the
 * current state as an orphan.
 *
 * <p>A workspace's name is appended to the topology's name, so hosts of another workspace carry the same topology name
 * only if that name has since been changed.
 *
 * @param keepers the workspace names by the lineage of their state
 * @param unread the reason why a workspace's lineage could not be read, by workspace name
 */
public record OtherWorkspaces(SortedMap<String, String> keepers, SortedMap<String, String> unread) {

    /** Reads the other workspaces' states, using the given variables. Changes nothing. */
    public static OtherWorkspaces of(SkepCommand skep, List<VariableInput> given) {
        Workspace here = skep.workspace();
        TreeMap<String, String> keepers = new TreeMap<>();
        TreeMap<String, String> unread = new TreeMap<>();
        for (String name : Workspaces.orLocal(skep, given).names()) {
            if (name.equals(here.name())) {
                continue;
            }
            try {
                lineage(BackendConfig.in(new Workspace(name, here.own()), skep, given).store())
                        .ifPresent(lineage -> keepers.put(lineage, name));
            } catch (UserError | UncheckedIOException unreadable) {
                unread.put(name, String.valueOf(unreadable.getMessage()));
            }
        }
        return new OtherWorkspaces(keepers, unread);
    }

    /** Returns the state's lineage. If the state is damaged, its readable part usually still contains it. */
    private static Optional<String> lineage(BackendStateStore store) {
        try {
            return store.load().map(State::lineage);
        } catch (UserError damaged) {
            return Optional.of(
                    store.salvage().state().orElseThrow(() -> damaged).lineage());
        }
    }

    /** Fails if the lineage belongs to another workspace, which owns the resources tagged with it. */
    public void refuseKept(String lineage, String typed) {
        String keeper = keepers.get(lineage);
        if (keeper != null) {
            throw new UserError("The state with lineage " + lineage + " is not lost: it belongs to workspace \"" + keeper + "\". Nothing was changed. To inspect it, run: SKEP_WORKSPACE=" + keeper + " " + typed + " plan");
        }
    }

    /** Fails if another workspace's state is unreadable, because the lineage may belong to it. */
    public void refuseUnread(String lineage, String typed) {
        if (!unread.isEmpty()) {
            String name = unread.firstKey();
            throw new UserError("The state of workspace \"" + name + "\" cannot be read, and lineage " + lineage + " may belong to it. Nothing was changed. To repair that state, run: SKEP_WORKSPACE=" + name + " " + typed + " recover\n" + unread.get(name));
        }
    }
}
