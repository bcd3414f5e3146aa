package io.skep.swarm.secret;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.document.DocumentWriter;
import io.skep.swarm.document.ObjectOutputs;
import io.skep.swarm.document.ObjectStep;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.manager.Managers;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Updates the labels of a secret or config, which are its only mutable part.
 *
 * @param removedLabels the labels to remove
 */
public record LabelContent(
        Address address,
        Entries spec,
        @JsonProperty("dropped") Entries removedLabels) implements ObjectStep {

    @Override
    public String title() {
        return "Update the labels of " + address.kind() + " " + dockerName();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        ContentKind kind = ContentKind.of(address);
        Optional<String> name = ObjectOutputs.of(context.outputs(address)).name();
        Entries desired =
                context.resolve(Entries.NONE.with("labels", ContentSpec.of(spec).rawLabels()));
        return Managers.execute(context, manager -> {
            SwarmContent object = SwarmContent.named(manager, kind, name.orElse(""))
                    .orElseThrow(() -> new RemoteException(address + " no longer exists in the swarm", false));
            String id = object.id();
            manager.updateSpec(kind.objectPath(id), kind.updatePath(id), document -> {
                ObjectNode labels = DocumentWriter.getOrCreateObject(document, "Labels");
                OwnerLabels.remove(labels, removedLabels);
                OwnerLabels.write(labels, context.ownership(), address, desired);
                return document;
            });
            return object.outputs();
        });
    }
}
