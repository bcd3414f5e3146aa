package io.skep.swarm.recovery;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.manager.Managers;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * A recovery that was interrupted after it forced a new single-manager cluster. The node list then still contains
 * managers that are not Raft members.
 *
 * <p>A worker that is being promoted looks the same. A recovery is therefore detected only if the host also has a saved
 * copy of the Raft log, and the caller must ask for confirmation before resuming it.
 *
 * @param host the host of the only manager
 * @param left the hostname and ID of each leftover manager
 */
public record InterruptedRecovery(Address host, List<String> left) {
    public InterruptedRecovery {
        left = List.copyOf(left);
    }

    /** Returns the interrupted recovery on the given manager, or empty if there is no sign of one. */
    public static Optional<InterruptedRecovery> on(ReadContext window, Managers.Found.Reached reached)
            throws RemoteException, InterruptedException {
        List<ObjectNode> managers = reached.engine().list(ApiPath.to("/nodes")).stream()
                .filter(node -> node.path("Spec").path("Role").asString("").equals("manager"))
                .toList();
        List<String> left = managers.stream()
                .filter(node -> !node.has("ManagerStatus"))
                .map(node -> node.path("Description").path("Hostname").asString("?") + " ("
                        + node.path("ID").asString("") + ")")
                .toList();
        return managers.size() - left.size() == 1 && !left.isEmpty() && began(window, reached)
                ? Optional.of(new InterruptedRecovery(reached.host(), left))
                : Optional.empty();
    }

    private static boolean began(ReadContext window, Managers.Found.Reached reached)
            throws RemoteException, InterruptedException {
        CommandResult copies = window.look(reached.host()).look(RaftCommands.copies(DataRoot.of(reached.engine())));
        return copies.ok() && !copies.out().isBlank();
    }
}
