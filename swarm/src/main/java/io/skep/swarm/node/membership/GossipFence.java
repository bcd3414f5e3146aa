package io.skep.swarm.node.membership;

import static io.skep.plans.warning.ProgressWarnings.NETWORK_PROBLEM;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.effect.WithoutEffect;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.Scripts;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.resource.Kinds;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.NodeDocument;
import io.skep.swarm.manager.NodeOutputs;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Keeps the tasks of a lost node out of the other nodes' service discovery, with an iptables rule on each of them.
 *
 * <p>Nodes tell each other of their tasks by gossip, which the managers do not control. A node that reconnects announces its
 * old tasks at once. It stops them up to a minute later, and never if it was removed from the swarm.
 *
 * <p>The rule drops only TCP, over which a node rejoins the gossip. It lets SYN packets through, so that the preflight
 * checks of a later join find the port open. A label on each node that has the rule tells where to remove it, whatever
 * becomes of the state. With systemd, the engine's unit adds the rule again at each start, so that it outlasts a reboot.
 */
public final class GossipFence {

    /** The start of that label's key. The lost node's IP address follows it. */
    static final String LABEL_PREFIX = "io.skep.fence.";

    private static final String RULE =
            "-p tcp ! --syn -m multiport --ports 7946 -m comment --comment skep-fence -j DROP";

    private static final String AT_START = Scripts.load(GossipFence.class, "fence-at-start.sh");

    /** Linux keeps a half-open connection for 63 seconds. Until then, a retransmission can complete it. */
    private static final Duration HALF_OPEN_LIFETIME = Duration.ofSeconds(70);

    /** The fence's step and a join may reach one host at once, and must not both insert the rule. */
    private static final ReentrantLock ADDING = new ReentrantLock();

    private final ApplyContext context;
    private final String ip;

    GossipFence(ApplyContext context, String ip) {
        this.context = context;
        this.ip = ip;
    }

    /** Adds the rule on every node that is ready and answers. */
    void raise() throws RemoteException, InterruptedException {
        for (NodeView node : Managers.execute(context, EngineApi::nodes)) {
            // A node whose join is just ending has no ID in the state yet.
            Optional<Address> host = answeringHost(node).or(() -> answeringHostAt(NodeDocument.addressOf(node)));
            if (node.isReady() && host.isPresent()) {
                raiseOn(host.get(), node);
            }
        }
    }

    /**
     * Adds the rules of all standing fences on a host that has just joined. Leaves out the addresses that are in use
     * again, because another step may be lifting their fences, or a node that was silent has kept the label.
     */
    static void extendTo(ApplyContext context, Address host, String nodeId, List<NodeView> nodes)
            throws RemoteException, InterruptedException {
        Optional<NodeView> joined =
                nodes.stream().filter(node -> node.id().equals(nodeId)).findFirst();
        // A fence that is being raised has marked its lost node, but may have listed the others before this host
        // joined.
        Stream<String> marked = nodes.stream()
                .filter(FenceNode::isFenced)
                .map(node -> node.labels().path(FenceNode.FENCED).asString(""));
        List<String> fenced = Stream.concat(marked, nodes.stream().flatMap(node -> droppedBy(node).stream()))
                .distinct()
                .toList();
        for (String ip : fenced) {
            GossipFence fence = new GossipFence(context, ip);
            if (joined.isPresent() && !fence.isAddressInUse(nodes)) {
                fence.raiseOn(host, joined.get());
            }
        }
    }

    /** Returns whether the address is that of a node that is back, or of a host that answers. */
    private boolean isAddressInUse(List<NodeView> nodes) {
        boolean byNode = nodes.stream()
                .filter(node -> NodeDocument.addressOf(node).equals(ip))
                .anyMatch(node -> FenceNode.isFenced(node) ? answeringHost(node).isPresent() : node.isReady());
        return byNode || answeringHostAt(ip).isPresent();
    }

    private Optional<Address> answeringHostAt(String address) {
        return context.outputs(Kinds.HOST).entrySet().stream()
                .filter(host ->
                        HostOutputs.of(host.getValue()).internalAddress().equals(Optional.of(address)))
                .map(Map.Entry::getKey)
                .filter(this::answers)
                .findFirst();
    }

    private void raiseOn(Address host, NodeView node) throws RemoteException, InterruptedException {
        editLabels(node, labels -> labels.put(LABEL_PREFIX + ip, "true"));
        ADDING.lockInterruptibly();
        try {
            addRule(host);
        } finally {
            ADDING.unlock();
        }
    }

    /**
     * Lifts the fence for a host that has left its swarm, once the gossip that it sent before has expired. Its kernel still
     * retransmits that gossip, from which the other nodes would conclude that the old node has replaced the new one.
     */
    void liftForJoin(List<NodeView> nodes) throws RemoteException, InterruptedException {
        if (stands(ip, nodes)) {
            context.note("waiting " + HALF_OPEN_LIFETIME.toSeconds() + " seconds for the old gossip of " + ip
                    + " to expire");
            context.sleep(HALF_OPEN_LIFETIME);
            lift();
        }
    }

    /** Removes the rule from every node that has it. Changes nothing if there is no fence for this address. */
    void lift() throws RemoteException, InterruptedException {
        for (NodeView node : Managers.execute(context, EngineApi::nodes)) {
            if (!node.labels().has(LABEL_PREFIX + ip)) {
                continue;
            }
            Optional<Address> host = answeringHost(node);
            if (host.isPresent()) {
                liftOn(host.get(), node);
            } else {
                context.warnNow(
                        NETWORK_PROBLEM,
                        NodeOutputs.nameOf(context, node) + " does not answer, so it drops the gossip of " + ip
                                + " until an apply reaches it");
            }
        }
    }

    private void liftOn(Address host, NodeView node) throws RemoteException, InterruptedException {
        removeRule(host);
        editLabels(node, labels -> labels.remove(LABEL_PREFIX + ip));
    }

    /** Returns the addresses that a node still drops although their nodes are back, because it was silent when they returned. */
    public static List<String> leftOver(NodeView node, EngineReader manager)
            throws RemoteException, InterruptedException {
        List<String> dropped = droppedBy(node);
        return dropped.isEmpty()
                ? dropped
                : manager.nodes().stream()
                        .filter(other -> other.isReady() && !FenceNode.isFenced(other))
                        .map(NodeDocument::addressOf)
                        .filter(dropped::contains)
                        .toList();
    }

    /** Removes the rules that are {@link #leftOver} on a host. */
    static void liftLeftOver(ApplyContext context, Address host, NodeView node)
            throws RemoteException, InterruptedException {
        for (String ip : Managers.execute(context, manager -> leftOver(node, manager))) {
            new GossipFence(context, ip).liftOn(host, node);
        }
    }

    /** Returns whether a command changes what the engine's unit does at its start. */
    public static boolean isUnitChange(Command command) {
        return command.line().contains(" fence-at-start ");
    }

    /** Removes all rules from a host whose node leaves the swarm, because the labels go with the node. */
    static void removeAll(ApplyContext context, Address host, NodeView node)
            throws RemoteException, InterruptedException {
        for (String ip : droppedBy(node)) {
            new GossipFence(context, ip).removeRule(host);
        }
    }

    /** Returns whether any node drops the gossip of an IP address. */
    public static boolean stands(String ip, List<NodeView> nodes) {
        return nodes.stream().anyMatch(node -> droppedBy(node).contains(ip));
    }

    /** Returns the IP addresses whose gossip a node drops. */
    private static List<String> droppedBy(NodeView node) {
        return node.labels().propertyNames().stream()
                .filter(key -> key.startsWith(LABEL_PREFIX))
                .map(key -> key.substring(LABEL_PREFIX.length()))
                .toList();
    }

    private Optional<Address> answeringHost(NodeView node) {
        return context.findByOutput(Kinds.NODE, NodeOutputs.NODE_ID, node.id()).stream()
                .map(Address::host)
                .filter(this::answers)
                .findFirst();
    }

    private boolean answers(Address host) {
        return !context.reachability(host).isSilent()
                && !context.reachability(host).isStopped();
    }

    @WithoutEffect("no constraint names this label")
    private void editLabels(NodeView node, Consumer<ObjectNode> edit) throws RemoteException, InterruptedException {
        Managers.execute(
                context,
                manager -> manager.updateNodeIfPresent(node.id(), spec -> {
                    edit.accept(spec.withObjectProperty("Labels"));
                    return spec;
                }));
    }

    /** A failure only warns, because it must not keep a database down. */
    private void addRule(Address host) throws RemoteException, InterruptedException {
        Connection connection = context.connect(host);
        Command insert = Command.mutating(words("-I"));
        String insertOnce = String.join(" ", words("-C")) + " || " + String.join(" ", words("-I"));
        Command atStart = Command.mutating("sh", "-c", AT_START, "fence-at-start", ip, insertOnce);
        boolean isInserted = hasRule(connection) || connection.run(insert).isSuccess();
        if (!isInserted || !connection.run(atStart).isSuccess()) {
            context.warnNow(
                    NETWORK_PROBLEM,
                    "iptables on " + host.label() + " cannot drop the gossip of " + ip
                            + ". Power that machine off, or services may reach its old tasks when it reconnects");
        }
    }

    private void removeRule(Address host) throws RemoteException, InterruptedException {
        Connection connection = context.connect(host);
        if (!connection
                .run(Command.mutating("sh", "-c", AT_START, "fence-at-start", ip))
                .isSuccess()) {
            throw new RemoteException(
                    host.label() + ": could not remove the drop-in skep-fence-" + ip + ".conf of the engine's unit",
                    /* retryable= */ true);
        }
        Command delete = Command.mutating(words("-D"));
        if (hasRule(connection) && !connection.run(delete).isSuccess()) {
            throw new RemoteException(
                    host.label() + ": could not remove an iptables rule: " + delete.line(), /* retryable= */ true);
        }
    }

    private boolean hasRule(Connection connection) throws RemoteException, InterruptedException {
        return connection.query(Command.readOnly(words("-C"))).isSuccess();
    }

    private String[] words(String operation) {
        String program = ip.contains(":") ? "ip6tables" : "iptables";
        return String.join(" ", List.of(program, "-w 10 -t filter", operation, "INPUT -s", ip, RULE))
                .split(" ", -1);
    }
}
