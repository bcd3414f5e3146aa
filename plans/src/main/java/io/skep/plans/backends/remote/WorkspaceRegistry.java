package io.skep.plans.backends.remote;

import io.skep.plans.core.store.Backend;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.warning.PlanWarnings;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Tracks the workspaces of a remote backend. Each workspace is an empty entry stored next to the state of the default
 * workspace. The workspaces cannot be derived from the backend's keys, because an HTTP server cannot list them, and a
 * key such as {@code shop-eu} may belong to another topology.
 */
public final class WorkspaceRegistry {

    private static final String PREFIX = "workspace-";

    private final Backend backend;

    public WorkspaceRegistry(Backend backend) {
        this.backend = backend;
    }

    /** Returns the registered workspaces, without the default one. */
    public SortedSet<String> names() {
        return backend.names().stream()
                .filter(name -> name.startsWith(PREFIX))
                .map(name -> name.substring(PREFIX.length()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Registers a workspace unless it is registered already. */
    public void add(String workspace) {
        if (!backend.exists(PREFIX + workspace)) {
            backend.create(PREFIX + workspace, new byte[0]);
        }
    }

    /** Returns the warning for a workspace that the backend did not let this run register. */
    public static Diagnostic refusal(String workspace, RuntimeException cause) {
        return PlanWarnings.WORKSPACE_NOT_REGISTERED.of("The workspace \"" + workspace
                + "\" cannot be registered in the backend, so other checkouts may not list it. " + cause.getMessage());
    }

    /** Removes a workspace's entry, but not its state. */
    public void remove(String workspace) {
        backend.remove(PREFIX + workspace);
    }
}
