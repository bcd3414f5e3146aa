package io.skep.swarm.secret;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.DocumentWriter;
import io.skep.swarm.document.ObjectNames;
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
        @JsonProperty("dropped") Entries removedLabels) implements Step {

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Update the labels of " + address.kind() + " " + ObjectNames.dockerName(address);
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        ContentKind kind = ContentKind.of(address);
        Optional<String> name = Values.textOf(context.outputs(address), "name");
        Entries desired = context.resolve(Entries.NONE.with("labels", spec.get("labels")));
        return Managers.execute(context, manager -> {
            ObjectNode object = Contents.findByName(manager, kind, name.orElse(""))
                    .orElseThrow(() -> new RemoteException(address + " no longer exists in the swarm", false));
            String id = Contents.id(object);
            manager.updateSpec(kind.objectPath(id), kind.updatePath(id), document -> {
                ObjectNode labels = DocumentWriter.getOrCreateObject(document, "Labels");
                OwnerLabels.remove(labels, removedLabels);
                OwnerLabels.write(labels, context.ownership(), address, desired);
                return document;
            });
            return Contents.outputs(object);
        });
    }
}
