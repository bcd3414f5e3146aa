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
 * The states of a folder's other workspaces, for whoever would take what the state in use does not record for left over. Their hosts bear the same
 * topology's name only where it was changed since: that of a workspace has the workspace's own behind it.
 *
 * @param keepers the workspace that keeps the state of a lineage
 * @param unread why nobody can tell the lineage of a workspace's state, by its name
 */
public record OtherWorkspaces(SortedMap<String, String> keepers, SortedMap<String, String> unread) {

    /** Reads them, with the variables that were typed; changes nothing. */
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

    /** Of a damaged state, what can still be read tells it mostly. */
    private static Optional<String> lineage(BackendStateStore store) {
        try {
            return store.load().map(State::lineage);
        } catch (UserError damaged) {
            return Optional.of(
                    store.salvage().state().orElseThrow(() -> damaged).lineage());
        }
    }

    /** Refuses a lineage whose state another workspace keeps: what bears it belongs there. */
    public void refuseKept(String lineage, String typed) {
        String keeper = keepers.get(lineage);
        if (keeper != null) {
            throw new UserError("The workspace \"" + keeper + "\" keeps the state of the lineage " + lineage
                    + ", so it is not lost. Nothing was changed. To see what it has, type: SKEP_WORKSPACE=" + keeper
                    + " "
                    + typed + " plan");
        }
    }

    /** Refuses to take any lineage for a lost one while nobody can tell what another workspace keeps. */
    public void refuseUnread(String lineage, String typed) {
        if (!unread.isEmpty()) {
            String name = unread.firstKey();
            throw new UserError("The state of the workspace \"" + name + "\" cannot be read, and the lineage " + lineage
                    + " may be its own. Nothing was changed. To make it good, type: SKEP_WORKSPACE=" + name + " "
                    + typed + " recover\n" + unread.get(name));
        }
    }
}
