package io.skep.swarm.service.spec;

import io.skep.plans.apply.Ownership;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.DocumentWriter;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.document.ObservedValues;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.secret.ContentKind;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A service as the engine's documents say it, both ways; pure. Only paths that the spec names are written, so that a field
 * skep does not know survives an update.
 */
public final class ServiceDocument {

    private ServiceDocument() {}

    /** Makes a spec whole: what no default can say. */
    public static Entries settled(Entries body) {
        Entries spec = body.with("port", items(EndpointMapper.sorted(Values.itemsOf(body, "port"))))
                .with("mount", items(MountMapper.sorted(Values.itemsOf(body, "mount"))));
        return ModeMapper.settled(NetworkMapper.settled(FileMapper.settled(limits(spec))));
    }

    /** A limit of which both sides are one number is kept as that number. */
    private static Entries limits(Entries body) {
        TreeMap<String, String> limits = new TreeMap<>(Values.textMapOf(body, "ulimits"));
        if (limits.isEmpty()) {
            return body;
        }
        limits.replaceAll((_, amounts) -> ListCodec.shortest(amounts));
        return body.with("ulimits", Values.textEntries(limits));
    }

    /**
     * Writes the wanted spec into the current document, an empty one for a new service.
     *
     * @param references what the spec's references mean
     */
    public static ObjectNode patch(
            ObjectNode current, Address address, Entries spec, ServiceReferences references, Ownership ownership) {
        current.put("Name", ObjectNames.docker(address));
        OwnerLabels.write(DocumentWriter.inner(current, "Labels"), ownership, address, spec);
        ObjectNode task = DocumentWriter.inner(current, "TaskTemplate");
        ObjectNode container = DocumentWriter.inner(task, "ContainerSpec");
        ContainerMapper.write(container, spec);
        CredentialSpecMapper.write(container, spec, references.contents().getOrDefault(ContentKind.CONFIG, Map.of()));
        FileMapper.write(container, spec, references.contents());
        TaskTemplateMapper.write(task, spec);
        NetworkMapper.write(task, spec, references.networks(), references.formerNetworks());
        ModeMapper.write(current, spec);
        ServiceSchema.FIELDS.write(current, spec);
        UpdateConfigMapper.write(current, spec);
        EndpointMapper.write(current, spec);
        return current;
    }

    /**
     * What an engine tells of a service, named as in the spec.
     *
     * @param networkNames names by id
     * @param contents what the spec calls secrets and configs, by id
     */
    public static Entries seen(
            JsonNode service, Entries like, Map<String, String> networkNames, Map<String, String> contents) {
        JsonNode spec = service.path("Spec");
        JsonNode task = spec.path("TaskTemplate");
        ObservedValues seeing = new ObservedValues();
        ContainerMapper.read(task.path("ContainerSpec"), like, seeing);
        FileMapper.read(task.path("ContainerSpec"), contents, seeing);
        CredentialSpecMapper.read(task.path("ContainerSpec"), contents, seeing);
        TaskTemplateMapper.read(task, ModeMapper.job(spec), like, seeing);
        UpdateConfigMapper.read(spec, like, seeing);
        EndpointMapper.read(spec, seeing);
        ModeMapper.read(spec, seeing);
        NetworkMapper.read(task, like, networkNames, seeing);
        seeing.put("labels", OwnerLabels.seen(spec.path("Labels")))
                // The swarm does not keep these.
                .put("wait", like.get("wait"))
                .put("resolve_image", like.get("resolve_image"))
                .put("registry_auth", like.get("registry_auth"));
        Entries seen = ServiceSchema.FIELDS.read(spec, like, seeing.entries());
        // Whoever has tasks made anew counts it up; only a number that was asked for says anything.
        return like.entries().containsKey("force_update") ? seen : seen.with("force_update", Value.NOTHING);
    }

    private static Value items(List<Entries> blocks) {
        return new Items(List.copyOf(blocks));
    }
}
