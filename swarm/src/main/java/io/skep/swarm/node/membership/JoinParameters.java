package io.skep.swarm.node.membership;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.document.DocumentWriter;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.manager.NodeAddresses;
import io.skep.swarm.manager.SwarmOutputs;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a host needs to join the swarm: a join token whose CA digest has been verified, and the managers' addresses. The
 * token is fetched just before it is used. It is never stored, and {@code toString} does not reveal it.
 */
record JoinParameters(String token, List<String> managers) {
    private static final Pattern TOKEN = Pattern.compile("SWMTKN-[12]-(?:\\d-)?([0-9a-z]{50})-([0-9a-z]+)");

    JoinParameters {
        managers = List.copyOf(managers);
    }

    /** Fetches the join token for a role from a manager, and verifies that it belongs to the swarm in the state. */
    static JoinParameters fetch(ApplyContext context, boolean asManager) throws RemoteException, InterruptedException {
        return Managers.execute(context, manager -> readFrom(manager, context, asManager));
    }

    private static JoinParameters readFrom(EngineApi manager, ApplyContext context, boolean asManager)
            throws RemoteException, InterruptedException {
        Matcher token = TOKEN.matcher(manager.swarm().joinToken(asManager));
        if (!token.matches()) {
            throw new RemoteException(manager.host() + ": the manager returned an invalid join token", false);
        }
        verifyCa(manager, context, token.group(1));
        return new JoinParameters(
                token.group(),
                manager.managerNodes().stream()
                        .filter(NodeView::isReachable)
                        .map(NodeView::raftAddress)
                        .toList());
    }

    private static void verifyCa(EngineApi manager, ApplyContext context, String digest)
            throws RemoteException, InterruptedException {
        Membership membership = Membership.ofManager(manager);
        String root = membership.cluster().trustRoot();
        String expected = SwarmOutputs.stored(context).caDigest().orElseGet(() -> Cluster.digest(root));
        if (!digest.equals(expected) || !Cluster.digest(root).equals(expected)) {
            throw new RemoteException(
                    manager.host() + ": the join token belongs to another certificate authority (" + digest
                            + ") than the swarm's (" + expected
                            + "). The CA may have just been rotated. The next plan reads the new one",
                    false);
        }
    }

    /** Returns the body of {@code POST /swarm/join}. */
    ObjectNode joinRequest(NodeAddresses addresses, String availability) {
        ObjectNode document = addresses.toRequestBody();
        DocumentWriter.putList(document, "RemoteAddrs", managers);
        document.put("JoinToken", token);
        document.put("Availability", availability);
        return document;
    }

    @Override
    public String toString() {
        return "join parameters for managers " + managers;
    }
}
