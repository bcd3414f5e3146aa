package io.skep.swarm.node.membership;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.document.DocumentWriter;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.manager.NodeAddresses;
import io.skep.swarm.node.model.NodeDocument;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What a host needs to join: a token whose certificate authority was checked, and the managers' addresses. */
record JoinParameters(JoinToken token, List<String> managers) {

    JoinParameters {
        managers = List.copyOf(managers);
    }

    /** Fetches a token for a role from a manager and checks that it leads to the swarm that is recorded. */
    static JoinParameters fetch(ApplyContext world, String role) throws RemoteException, InterruptedException {
        return Managers.act(world, manager -> from(manager, world, role));
    }

    private static JoinParameters from(EngineApi manager, ApplyContext world, String role)
            throws RemoteException, InterruptedException {
        JsonNode tokens = manager.object(ApiPath.to("/swarm")).path("JoinTokens");
        JoinToken token;
        try {
            token = JoinToken.parse(tokens.path(role.equals(NodeDocument.MANAGER) ? "Manager" : "Worker")
                    .asString(""));
        } catch (IllegalArgumentException broken) {
            throw new RemoteException(manager.host() + ": " + broken.getMessage(), false);
        }
        check(manager, world, token);
        List<String> managers = new ArrayList<>();
        // Of thousands of nodes only the managers are of interest, and each of those thousands asks this.
        ApiPath route = ApiPath.to("/nodes").filtered(Map.of("role", List.of(NodeDocument.MANAGER)));
        for (ObjectNode entry : manager.list(route)) {
            if (NodeDocument.reachable(entry)) {
                managers.add(entry.path("ManagerStatus").path("Addr").asString(""));
            }
        }
        return new JoinParameters(token, managers);
    }

    private static void check(EngineApi manager, ApplyContext world, JoinToken token)
            throws RemoteException, InterruptedException {
        Membership membership = Membership.ofManager(manager);
        String root = membership.cluster().path("TLSInfo").path("TrustRoot").asString("");
        String expected = Cluster.caDigest(world).orElseGet(() -> Cluster.digest(root));
        if (!token.digest().equals(expected) || !Cluster.digest(root).equals(expected)) {
            throw new RemoteException(
                    manager.host() + ": its join token belongs to another certificate authority (" + token.digest()
                            + ") than the swarm's (" + expected
                            + "); was it rotated just now? Plan again to read the new one",
                    false);
        }
    }

    /** The body of {@code POST /swarm/join}. */
    ObjectNode document(NodeAddresses addresses, String availability) {
        ObjectNode document = addresses.document();
        DocumentWriter.list(document, "RemoteAddrs", managers);
        document.put("JoinToken", token.reveal());
        document.put("Availability", availability);
        return document;
    }

    @Override
    public String toString() {
        return "invitation by " + managers;
    }
}
