package io.skep.swarm.node.membership;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.WithoutEffect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.resource.Reachability;
import io.skep.plans.retry.Backoff;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.NodeDocument;
import io.skep.swarm.manager.NodeOutputs;
import java.time.Duration;
import java.util.Optional;

/**
 * Puts a {@link GossipFence} around the node of a host that is given up, and pauses the node, because no other node would
 * find a task that started there. {@link UnfenceNode} or a join ends that.
 *
 * @param address the resource whose change needs the fence: the node itself, or a volume that is restored elsewhere
 */
public record FenceNode(Address address, Address host) implements Step.Harmless {

    /** The label of a fenced node. Its value is the IP address that the other nodes drop. */
    static final String FENCED = "io.skep.fenced";

    /** The label of a fenced node that was active before. */
    static final String PAUSED = "io.skep.fenced.paused";

    /** How long the managers may list a node as ready after it was cut off. */
    private static final Duration HEARTBEAT_TIMEOUT = Duration.ofSeconds(30);

    /** Returns whether a host may still run tasks after a plan has given it up: it is silent, not powered off, and not deleted. */
    public static boolean isNeeded(PlanContext context, Address host) {
        Entries removed = switch (context.change(host)) {
            case Change.Delete delete -> delete.before();
            case Change.Replace replace -> replace.before();
            default -> Entries.NONE;
        };
        boolean machineStays =
                HostOutputs.of(removed).driver().map("generic"::equals).orElse(true);
        Reachability found = context.reachability(host);
        return found.isSilent() && !found.isStopped() && machineStays;
    }

    public static boolean isFenced(NodeView node) {
        return node.labels().has(FENCED);
    }

    /** Returns whether a node is paused only because of its fence. */
    public static boolean isPausedByFence(NodeView node) {
        return node.labels().has(PAUSED) && node.availability().equals("pause");
    }

    /** Returns whether a label belongs to a fence, on either side of it. */
    static boolean isLabel(String key) {
        return key.startsWith(FENCED) || key.startsWith(GossipFence.LABEL_PREFIX);
    }

    @Override
    public Address target() {
        return host.node();
    }

    @Override
    public String title() {
        return "Keep the tasks of " + host.label() + " out of service discovery";
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        Optional<NodeView> node = awaitHeartbeatTimeout(context);
        if (node.filter(NodeView::isReady).isPresent()) {
            context.progress("The managers still reach " + host.label() + ", so they stop its tasks themselves");
        } else if (node.isPresent()) {
            String ip = node.get().labels().path(FENCED).asString(NodeDocument.addressOf(node.get()));
            mark(context, node.get(), ip);
            new GossipFence(context, ip).raise();
        }
        return Entries.NONE;
    }

    /** Returns the node once it is no longer ready, or after it has stayed ready for long enough. */
    private Optional<NodeView> awaitHeartbeatTimeout(ApplyContext context)
            throws RemoteException, InterruptedException {
        Optional<String> id = NodeOutputs.stored(context, host.node()).nodeId();
        if (id.isEmpty() || Managers.hasNoSwarm(context)) {
            return Optional.empty();
        }
        Backoff backoff = context.backoff(HEARTBEAT_TIMEOUT, Duration.ofSeconds(1));
        Optional<NodeView> node;
        do {
            node = Managers.execute(context, manager -> manager.findNode(id.get()));
        } while (node.filter(NodeView::isReady).isPresent() && backoff.awaitNext());
        return node;
    }

    @WithoutEffect("the node is down, and pausing it stops no task")
    private static void mark(ApplyContext context, NodeView node, String ip)
            throws RemoteException, InterruptedException {
        Managers.execute(
                context,
                manager -> manager.updateNodeIfPresent(node.id(), spec -> {
                    spec.withObjectProperty("Labels").put(FENCED, ip);
                    if (node.isActive()) {
                        spec.put("Availability", "pause")
                                .withObjectProperty("Labels")
                                .put(PAUSED, "true");
                    }
                    return spec;
                }));
    }
}
