package io.skep.swarm.secret;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.DocumentWriter;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.manager.Managers;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** Creates a secret or config, unless this topology already owns one with the same content. */
public record CreateContent(Address address, Entries spec) implements Step {

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Create " + address.kind() + " " + ObjectNames.dockerName(address);
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        Entries desired = context.resolve(spec);
        if (Values.boolOf(desired, ContentSchema.UNKNOWN).orElse(false)) {
            throw new UserError(
                    address + " has unknown = true and does not exist in the swarm, so skep has no content to create it"
                            + " from. Set its value instead, or adopt an existing object with an import block");
        }
        return Managers.execute(context, manager -> create(manager, context, desired));
    }

    private Entries create(EngineApi manager, ApplyContext context, Entries desired)
            throws RemoteException, InterruptedException {
        ContentKind kind = ContentKind.of(address);
        String name = ContentName.of(address, desired, context.ownership().lineage());
        Optional<ObjectNode> existing = Contents.findByName(manager, kind, name);
        if (existing.isEmpty()) {
            manager.post(kind.createPath(), requestBody(name, desired, context));
            existing = Contents.findByName(manager, kind, name);
        }
        ObjectNode object = existing.orElseThrow(() -> new RemoteException(
                manager.host() + ": " + address.kind() + " " + name + " was not found after it was created", true));
        Optional<String> foreignReason = OwnerLabels.unmanagedReason(Contents.labels(object), context.ownership());
        if (foreignReason.isPresent()) {
            throw new RemoteException(
                    "A " + address.kind() + " named " + name + " already exists in the swarm: " + foreignReason.get()
                            + ". Choose another name, or run `docker " + address.kind() + " rm " + name
                            + "` to remove it",
                    false);
        }
        return Contents.outputs(object);
    }

    private ObjectNode requestBody(String name, Entries desired, ApplyContext context) {
        ObjectNode document = EngineJson.object();
        document.put("Name", name);
        OwnerLabels.write(DocumentWriter.getOrCreateObject(document, "Labels"), context.ownership(), address, desired);
        Entries driver = Values.entriesOf(desired, "driver");
        if (driver.entries().isEmpty()) {
            document.put("Data", encodeData(desired));
        } else {
            new DocumentWriter(driver, DocumentWriter.getOrCreateObject(document, "Driver"))
                    .text("name", "Name")
                    .map("options", "Options");
        }
        Values.textOf(desired, "template")
                .ifPresent(templateDriver ->
                        DocumentWriter.getOrCreateObject(document, "Templating").put("Name", templateDriver));
        return document;
    }

    private String encodeData(Entries desired) {
        byte[] bytes = Values.textOf(desired, "base64")
                .map(text -> Base64.getDecoder().decode(text.strip()))
                .orElseGet(() -> Values.textOf(desired, "value").orElse("").getBytes(StandardCharsets.UTF_8));
        ContentKind kind = ContentKind.of(address);
        if (bytes.length == 0 || bytes.length > kind.maxBytes()) {
            throw new UserError("%s contains %,d bytes, but a %s must contain 1 to %,d bytes"
                    .formatted(address, bytes.length, kind.keyword(), kind.maxBytes()));
        }
        return Base64.getEncoder().encodeToString(bytes);
    }
}
