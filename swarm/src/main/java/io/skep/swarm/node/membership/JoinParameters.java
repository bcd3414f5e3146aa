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

/** What a host needs to join the swarm: a join token whose CA digest has been verified, and the managers' addresses. */
record JoinParameters(JoinToken token, List<String> managers) {

    JoinParameters {
        managers = List.copyOf(managers);
    }

    /** Fetches the join token for a role from a manager, and verifies that it belongs to the swarm in the state. */
    static JoinParameters fetch(ApplyContext context, String role) throws RemoteException, InterruptedException {
        return Managers.execute(context, manager -> readFrom(manager, context, role));
    }

    private static JoinParameters readFrom(EngineApi manager, ApplyContext context, String role)
            throws RemoteException, InterruptedException {
        JsonNode tokens = manager.getObject(ApiPath.to("/swarm")).path("JoinTokens");
        JoinToken token;
        try {
            token = JoinToken.parse(tokens.path(role.equals(NodeDocument.MANAGER) ? "Manager" : "Worker")
                    .asString(""));
        } catch (IllegalArgumentException e) {
            throw new RemoteException(manager.host() + ": " + e.getMessage(), false);
        }
        verifyCa(manager, context, token);
        List<String> managers = new ArrayList<>();
        // List only the managers: a swarm may have thousands of nodes, and each of them makes this request.
        ApiPath path = ApiPath.to("/nodes").withFilters(Map.of("role", List.of(NodeDocument.MANAGER)));
        for (ObjectNode entry : manager.list(path)) {
            if (NodeDocument.isReachable(entry)) {
                managers.add(entry.path("ManagerStatus").path("Addr").asString(""));
            }
        }
        return new JoinParameters(token, managers);
    }

    private static void verifyCa(EngineApi manager, ApplyContext context, JoinToken token)
            throws RemoteException, InterruptedException {
        Membership membership = Membership.ofManager(manager);
        String root = membership.cluster().trustRoot();
        String expected = Cluster.caDigest(context).orElseGet(() -> Cluster.digest(root));
        if (!token.digest().equals(expected) || !Cluster.digest(root).equals(expected)) {
            throw new RemoteException(
                    manager.host() + ": the join token belongs to another certificate authority (" + token.digest()
                            + ") than the swarm's (" + expected
                            + "). The CA may have just been rotated. The next plan reads the new one",
                    false);
        }
    }

    /** Returns the body of {@code POST /swarm/join}. */
    ObjectNode joinRequest(NodeAddresses addresses, String availability) {
        ObjectNode document = addresses.toRequestBody();
        DocumentWriter.putList(document, "RemoteAddrs", managers);
        document.put("JoinToken", token.reveal());
        document.put("Availability", availability);
        return document;
    }

    @Override
    public String toString() {
        return "join parameters for managers " + managers;
    }
}
