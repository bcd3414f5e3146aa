package io.skep.swarm.node.membership;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.DocumentWriter;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.node.model.ManualDrain;
import io.skep.swarm.node.model.NodeDocument;
import java.time.Duration;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sets a node's labels and availability through a manager, and keeps labels that skep does not manage. Promotes a
 * worker that should be a manager, but never demotes: {@link DemoteNode} does that, because it protects the quorum.
 *
 * @param removedLabels the labels to remove
 */
public record ApplyNodeSettings(
        Address address,
        Entries spec,
        @JsonProperty("dropped") Entries removedLabels) implements Step {

    private static final Duration READY_TIMEOUT = Duration.ofSeconds(90);

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Set the labels and availability of " + address.label();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        String id = NodeDocument.requiredId(context, address);
        Entries desired = context.resolve(spec);
        Managers.execute(
                context,
                manager -> manager.updateSpec(
                        NodeDocument.path(id),
                        NodeDocument.updatePath(id),
                        current -> patch(current, desired, removedLabels)));
        return context.poll(
                READY_TIMEOUT,
                address.label() + ": the managers did not report the node as ready",
                () -> outputsIfReady(
                                Managers.executeOnce(context, manager -> manager.getObject(NodeDocument.path(id))),
                                desired)
                        .map(outputs -> outputs.overlaidWith(ManualDrain.clearIfSet(context.outputs(address)))));
    }

    static ObjectNode patch(ObjectNode current, Entries desired, Entries removedLabels) {
        ObjectNode labels = DocumentWriter.getOrCreateObject(current, "Labels");
        OwnerLabels.remove(labels, removedLabels);
        Values.textMapOf(desired, "labels").forEach(labels::put);
        if (Values.boolOf(desired, NodeDocument.EXCLUSIVE).orElse(false)) {
            labels.retain(Values.textMapOf(desired, "labels").keySet());
        }
        new DocumentWriter(desired, current).text("availability", "Availability");
        if (Values.textOf(desired, "role").filter(NodeDocument.MANAGER::equals).isPresent()) {
            current.put("Role", NodeDocument.MANAGER);
        }
        return current;
    }

    private static Optional<Entries> outputsIfReady(ObjectNode entry, Entries desired) {
        boolean manager = Values.textOf(desired, "role")
                .filter(NodeDocument.MANAGER::equals)
                .isPresent();
        return Optional.of(entry)
                .filter(node -> NodeDocument.state(node).equals("ready"))
                .filter(node -> !manager || NodeDocument.isReachable(node))
                .map(NodeDocument::outputs);
    }
}
