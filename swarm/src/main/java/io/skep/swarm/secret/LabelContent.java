package io.skep.swarm.secret;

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
 * Changes the labels of a secret or config, which are all that can be changed of one.
 *
 * @param dropped labels to take away
 */
public record LabelContent(Address address, Entries spec, Entries dropped) implements Step {

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Label " + address.kind() + " " + ObjectNames.docker(address);
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        ContentKind sort = ContentKind.of(address);
        Optional<String> name = Values.textOf(world.outputs(address), "name");
        return Managers.act(world, manager -> {
            ObjectNode object = Contents.named(manager, sort, name.orElse(""))
                    .orElseThrow(() -> new RemoteException(address + " is not in the swarm any more", false));
            String id = Contents.id(object);
            manager.revise(sort.one(id), sort.update(id), document -> {
                ObjectNode labels = DocumentWriter.inner(document, "Labels");
                OwnerLabels.drop(labels, dropped);
                OwnerLabels.write(labels, world.ownership(), address, spec);
                return document;
            });
            return Contents.outputs(object);
        });
    }
}
