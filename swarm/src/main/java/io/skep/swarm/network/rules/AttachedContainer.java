package io.skep.swarm.network.rules;

import static io.skep.plans.warning.ProgressWarnings.CHECK_SKIPPED;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.document.ObjectOutputs;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.NodeOutputs;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A standalone container on a swarm's network.
 *
 * @param name its name, or its short ID if its engine could not be asked
 * @param host the name of its host
 * @param connectedLater whether it is known to have been attached with {@code docker network connect}. A container that
 *     was run with {@code --network} looks for that network whenever it starts, even after it has been disconnected.
 */
record AttachedContainer(String name, String host, boolean connectedLater) {
    private static final int SHORT_ID = 12;

    /** Reads the container of an attachment task from the engine of its node. */
    static AttachedContainer read(
            ReadContext context, EngineReader manager, SwarmTask attachment, ObjectOutputs network)
            throws RemoteException, InterruptedException {
        String id = attachment.attachedContainerId();
        String shortId = id.substring(0, Math.min(SHORT_ID, id.length()));
        Address node = NodeOutputs.nodesById(context).get(attachment.nodeId());
        if (node == null) {
            String hostname = manager.findNode(attachment.nodeId())
                    .map(NodeView::hostname)
                    .orElse(attachment.nodeId());
            return new AttachedContainer(shortId, hostname, /* connectedLater= */ false);
        }
        return inspect(context, node.host(), id)
                .map(container -> new AttachedContainer(
                        container.path("Name").asString(shortId).replaceFirst("^/", ""),
                        node.label(),
                        !isRunWith(container, network)))
                .orElseGet(() -> new AttachedContainer(shortId, node.label(), /* connectedLater= */ false));
    }

    private static Optional<ObjectNode> inspect(ReadContext context, Address host, String id)
            throws InterruptedException {
        if (context.reachability(host).isSilent()) {
            return Optional.empty();
        }
        try {
            return HostEngines.reader(context, host).find(ApiPath.to("/containers", id, "json"));
        } catch (RemoteException e) {
            context.warnNow(
                    CHECK_SKIPPED, "a container on " + host.label() + " was not inspected: " + FailureMessage.of(e));
            return Optional.empty();
        }
    }

    /** {@code --network} takes a name, an ID or the start of an ID. */
    private static boolean isRunWith(JsonNode container, ObjectOutputs network) {
        String mode = container.at("/HostConfig/NetworkMode").asString("");
        return network.name()
                .filter(mode::equals)
                .or(() -> network.id().filter(id -> id.startsWith(mode)))
                .isPresent();
    }

    @Override
    public String toString() {
        return "container " + name + " on " + host;
    }
}
