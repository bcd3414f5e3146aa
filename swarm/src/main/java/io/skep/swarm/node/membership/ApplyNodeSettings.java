package io.skep.swarm.node.membership;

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
 * @param dropped the labels to remove
 */
public record ApplyNodeSettings(Address address, Entries spec, Entries dropped) implements Step {

    private static final Duration LIMIT = Duration.ofSeconds(90);

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Set the labels and availability of " + address.label();
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        String id = NodeDocument.requiredId(world, address);
        Entries wanted = world.resolve(spec);
        Managers.act(
                world,
                manager -> manager.revise(
                        NodeDocument.route(id), NodeDocument.update(id), current -> patch(current, wanted, dropped)));
        return world.poll(
                LIMIT,
                address.label() + ": the managers did not report the node as ready",
                () -> settled(Managers.once(world, manager -> manager.object(NodeDocument.route(id))), wanted)
                        .map(outputs -> outputs.overlaidWith(ManualDrain.undone(world.outputs(address)))));
    }

    static ObjectNode patch(ObjectNode current, Entries wanted, Entries dropped) {
        ObjectNode labels = DocumentWriter.inner(current, "Labels");
        Values.textMapOf(wanted, "labels").forEach(labels::put);
        OwnerLabels.drop(labels, dropped);
        if (Values.boolOf(wanted, NodeDocument.EXCLUSIVE).orElse(false)) {
            labels.retain(Values.textMapOf(wanted, "labels").keySet());
        }
        new DocumentWriter(wanted, current).text("availability", "Availability");
        if (Values.textOf(wanted, "role").filter(NodeDocument.MANAGER::equals).isPresent()) {
            current.put("Role", NodeDocument.MANAGER);
        }
        return current;
    }

    private static Optional<Entries> settled(ObjectNode entry, Entries wanted) {
        boolean manager =
                Values.textOf(wanted, "role").filter(NodeDocument.MANAGER::equals).isPresent();
        return Optional.of(entry)
                .filter(found -> NodeDocument.state(found).equals("ready"))
                .filter(found -> !manager || NodeDocument.reachable(found))
                .map(NodeDocument::outputs);
    }
}
