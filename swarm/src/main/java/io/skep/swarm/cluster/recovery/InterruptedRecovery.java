package io.skep.swarm.cluster.recovery;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.manager.Managers;
import java.util.List;
import java.util.Optional;

/**
 * A recovery that was interrupted after it forced a new single-manager cluster. The node list then still contains
 * managers that are not Raft members.
 *
 * <p>A worker that is being promoted also appears as a manager that is not a Raft member. A recovery is therefore
 * detected only if the host also has a saved copy of the Raft log, and the caller must ask for confirmation before
 * resuming it.
 *
 * @param host the host of the only manager
 * @param staleManagers the hostname and ID of each leftover manager
 */
public record InterruptedRecovery(Address host, List<String> staleManagers) {
    public InterruptedRecovery {
        staleManagers = List.copyOf(staleManagers);
    }

    /** Returns the interrupted recovery on the given manager, or empty if there is no sign of one. */
    public static Optional<InterruptedRecovery> detect(ReadContext context, Managers.SearchResult.Reached manager)
            throws RemoteException, InterruptedException {
        List<NodeView> managers =
                manager.engine().nodes().stream().filter(NodeView::isManager).toList();
        List<String> staleManagers = managers.stream()
                .filter(node -> !node.isRaftMember())
                .map(node -> node.displayName() + " (" + node.id() + ")")
                .toList();
        return managers.size() - staleManagers.size() == 1 && !staleManagers.isEmpty() && hasRaftCopy(context, manager)
                ? Optional.of(new InterruptedRecovery(manager.host(), staleManagers))
                : Optional.empty();
    }

    private static boolean hasRaftCopy(ReadContext context, Managers.SearchResult.Reached manager)
            throws RemoteException, InterruptedException {
        CommandResult copies = context.connectReadOnly(manager.host())
                .query(RaftCommands.listCopies(manager.engine().info().dataRoot()));
        return copies.isSuccess() && !copies.stdout().isBlank();
    }
}
