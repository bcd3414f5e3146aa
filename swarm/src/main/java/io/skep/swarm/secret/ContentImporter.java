package io.skep.swarm.secret;

import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.document.AdoptedResource;
import io.skep.swarm.document.NonDefaultValues;
import io.skep.swarm.engineapi.EngineReader;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/** Describes the secrets and configs of a running swarm as topology blocks. Read-only. */
public final class ContentImporter {

    private ContentImporter() {}

    /** Lists all secrets or all configs, managed or not. */
    public static List<ObjectNode> list(EngineReader manager, ContentKind kind)
            throws RemoteException, InterruptedException {
        return manager.list(kind.listPath());
    }

    /**
     * Converts one secret or config to a block.
     *
     * @param blockName the block's name, which may differ from the object's because names in a swarm may contain dots
     */
    public static AdoptedResource toResource(ObjectNode object, ContentKind kind, String blockName) {
        Entries body = new NonDefaultValues(Map.of()).filter(ContentSchema.of(kind), ContentDocument.toSpec(object));
        return new AdoptedResource(
                Address.of(kind.keyword(), blockName), ContentSchema.of(kind), body, Contents.name(object), List.of());
    }

    /** Returns the outputs by which services refer to the object. */
    public static Entries outputs(ObjectNode object) {
        return Contents.outputs(object);
    }
}
