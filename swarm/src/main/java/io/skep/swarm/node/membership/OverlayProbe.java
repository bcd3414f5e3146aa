package io.skep.swarm.node.membership;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.NodeDocument;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Tests overlay connectivity between a node and its peers without starting a task. Every engine has a network namespace
 * with an address in the ingress overlay network. The probe connects from the node's namespace to a closed port in a
 * peer's. A "connection refused" error proves that packets traveled in both directions.
 */
public final class OverlayProbe {
    private static final String NAMESPACE = "--net=/var/run/docker/netns/ingress_sbox";
    private static final Pattern INET = Pattern.compile("inet ([0-9.]+)/");
    private static final int MAX_PEERS = 3;

    /**
     * Prints the addresses in the ingress namespace. The node's own address comes before the virtual IPs of services.
     */
    public static final Command SHOW_ADDRESSES =
            Command.readOnly("nsenter", NAMESPACE, "ip", "-4", "-o", "addr", "show", "eth0");

    private OverlayProbe() {}

    public static Command connectCommand(String address) {
        return Command.readOnly(
                "timeout",
                "3",
                "nsenter",
                NAMESPACE,
                "env",
                "LC_ALL=C",
                "bash",
                "-c",
                "exec 3<>/dev/tcp/" + address + "/9");
    }

    /** The result of a probe. */
    public enum Outcome {
        CONNECTED,
        DISCONNECTED,
        /** No peer has an address to probe, because there is no other node or no routing mesh. */
        NOT_TESTED
    }

    /** Probes a few other ready nodes until one responds. */
    public static Outcome probeFrom(ApplyContext context, Address node) throws RemoteException, InterruptedException {
        Outcome outcome = Outcome.NOT_TESTED;
        for (Address peer : peers(context, node)) {
            Optional<String> address = addressOf(context, peer);
            if (address.isPresent()) {
                if (context.connectReadOnly(node.host())
                        .query(connectCommand(address.get()))
                        .stderr()
                        .contains("refused")) {
                    return Outcome.CONNECTED;
                }
                outcome = Outcome.DISCONNECTED;
            }
        }
        return outcome;
    }

    private static List<Address> peers(ApplyContext context, Address node)
            throws RemoteException, InterruptedException {
        Set<String> readyIds = Managers.execute(context, EngineApi::nodes).stream()
                .filter(NodeView::isReady)
                .map(NodeView::id)
                .collect(Collectors.toSet());
        return context.outputs(Kinds.NODE).keySet().stream()
                .filter(peer -> !peer.equals(node))
                .filter(peer -> NodeDocument.storedId(context, peer)
                        .filter(readyIds::contains)
                        .isPresent())
                .limit(MAX_PEERS)
                .toList();
    }

    private static Optional<String> addressOf(ApplyContext context, Address node) throws InterruptedException {
        try {
            return INET.matcher(context.connectReadOnly(node.host())
                            .query(SHOW_ADDRESSES)
                            .stdout())
                    .results()
                    .map(match -> match.group(1))
                    .findFirst();
        } catch (RemoteException e) {
            context.progress("cannot test overlay connectivity with " + node.label() + ": " + e.getMessage());
            return Optional.empty();
        }
    }
}
