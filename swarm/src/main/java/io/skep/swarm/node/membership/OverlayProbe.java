package io.skep.swarm.node.membership;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.node.model.NodeDocument;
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
    private static final int PEERS = 3;

    /**
     * Prints the addresses in the ingress namespace. The node's own address comes before the virtual IPs of services.
     */
    public static final Command ADDRESS = Command.reading("nsenter", NAMESPACE, "ip", "-4", "-o", "addr", "show", "eth0");

    private OverlayProbe() {}

    public static Command knock(String address) {
        return Command.reading(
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
        CARRIED,
        CUT,
        /** No peer has an address to probe, because there is no other node or no routing mesh. */
        UNTRIED
    }

    /** Probes a few other ready nodes until one responds. */
    public static Outcome from(ApplyContext world, Address node) throws RemoteException, InterruptedException {
        Outcome outcome = Outcome.UNTRIED;
        for (Address peer : peers(world, node)) {
            Optional<String> address = addressOf(world, peer);
            if (address.isPresent()) {
                if (world.look(node.as("host")).look(knock(address.get())).err().contains("refused")) {
                    return Outcome.CARRIED;
                }
                outcome = Outcome.CUT;
            }
        }
        return outcome;
    }

    private static List<Address> peers(ApplyContext world, Address node) throws RemoteException, InterruptedException {
        Set<String> ready = Managers.act(world, manager -> manager.list(ApiPath.to("/nodes"))).stream()
                .filter(each -> each.path("Status").path("State").asString("").equals("ready"))
                .map(each -> each.path("ID").asString(""))
                .collect(Collectors.toSet());
        return world.outputs("node").keySet().stream()
                .filter(peer -> !peer.equals(node))
                .filter(peer -> NodeDocument.recordedId(world, peer)
                        .filter(ready::contains)
                        .isPresent())
                .limit(PEERS)
                .toList();
    }

    private static Optional<String> addressOf(ApplyContext world, Address node) throws InterruptedException {
        try {
            return INET.matcher(world.look(node.as("host")).look(ADDRESS).out())
                    .results()
                    .map(found -> found.group(1))
                    .findFirst();
        } catch (RemoteException silent) {
            world.say("cannot test overlay connectivity with " + node.label() + ": " + silent.getMessage());
            return Optional.empty();
        }
    }
}
