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

/** The secrets and configs of a live swarm as a topology would ask for them. Changes nothing. */
public final class ContentImporter {

    private ContentImporter() {}

    /** All of a kind, whoever made them. */
    public static List<ObjectNode> in(EngineReader manager, ContentKind kind)
            throws RemoteException, InterruptedException {
        return manager.list(kind.all());
    }

    /**
     * One of them.
     *
     * @param called what the topology calls it: names in a swarm may have points
     */
    public static AdoptedResource of(ObjectNode object, ContentKind kind, String called) {
        Entries body = new NonDefaultValues(Map.of()).of(ContentSchema.of(kind), ContentDocument.written(object));
        return new AdoptedResource(
                Address.of(kind.word(), called), ContentSchema.of(kind), body, Contents.name(object), List.of());
    }

    /** The outputs by which services refer to one. */
    public static Entries outputs(ObjectNode object) {
        return Contents.outputs(object);
    }
}
