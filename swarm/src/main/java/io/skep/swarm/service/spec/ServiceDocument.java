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
 * Converts a service's spec to and from its Engine API document. Only the fields that the spec sets are written, so
 * fields that skep does not know survive an update. Stateless.
 */
public final class ServiceDocument {

    private ServiceDocument() {}

    /** Puts a spec in canonical form, and fills in the defaults that the schema cannot express. */
    public static Entries normalize(Entries body) {
        Entries spec = body.with("port", items(EndpointMapper.sortPorts(Values.itemsOf(body, "port"))))
                .with("mount", items(MountMapper.sortMounts(Values.itemsOf(body, "mount"))));
        return ModeMapper.normalize(NetworkMapper.normalize(FileMapper.normalize(normalizeUlimits(spec))));
    }

    /** Shortens each ulimit with equal soft and hard limits to a single number. */
    private static Entries normalizeUlimits(Entries body) {
        TreeMap<String, String> limits = new TreeMap<>(Values.textMapOf(body, "ulimits"));
        if (limits.isEmpty()) {
            return body;
        }
        limits.replaceAll((_, amounts) -> ListCodec.shortenLimit(amounts));
        return body.with("ulimits", Values.textEntries(limits));
    }

    /**
     * Writes the desired spec into the current document, which is empty for a new service.
     *
     * @param references the swarm objects that the spec's references resolve to
     */
    public static ObjectNode patch(
            ObjectNode current, Address address, Entries spec, ServiceReferences references, Ownership ownership) {
        current.put("Name", ObjectNames.dockerName(address));
        OwnerLabels.write(DocumentWriter.getOrCreateObject(current, "Labels"), ownership, address, spec);
        ObjectNode task = DocumentWriter.getOrCreateObject(current, "TaskTemplate");
        ObjectNode container = DocumentWriter.getOrCreateObject(task, "ContainerSpec");
        ContainerMapper.write(container, spec);
        CredentialSpecMapper.write(container, spec, references.contents().getOrDefault(ContentKind.CONFIG, Map.of()));
        FileMapper.write(container, spec, references.contents());
        TaskTemplateMapper.write(task, spec);
        NetworkMapper.write(task, spec, references.networks(), references.deposedNetworks());
        ModeMapper.write(current, spec);
        ServiceSchema.FIELDS.write(current, spec);
        UpdateConfigMapper.write(current, spec);
        EndpointMapper.write(current, spec);
        return current;
    }

    /**
     * Reads a service's observed state from an engine's document, using the spec's attribute names.
     *
     * @param networkNames the network names, by ID
     * @param contentReferences the spec's references to secrets and configs, by ID
     */
    public static Entries read(
            JsonNode service,
            Entries reference,
            Map<String, String> networkNames,
            Map<String, String> contentReferences) {
        JsonNode spec = service.path("Spec");
        JsonNode task = spec.path("TaskTemplate");
        ObservedValues values = new ObservedValues();
        ContainerMapper.read(task.path("ContainerSpec"), reference, values);
        FileMapper.read(task.path("ContainerSpec"), contentReferences, values);
        CredentialSpecMapper.read(task.path("ContainerSpec"), contentReferences, values);
        TaskTemplateMapper.read(task, ModeMapper.isJob(spec), reference, values);
        UpdateConfigMapper.read(spec, reference, values);
        EndpointMapper.read(spec, values);
        ModeMapper.read(spec, values);
        NetworkMapper.read(task, reference, networkNames, values);
        values.put("labels", OwnerLabels.userLabels(spec.path("Labels")))
                // The swarm does not store these attributes.
                .put("wait", reference.get("wait"))
                .put("resolve_image", reference.get("resolve_image"))
                .put("registry_auth", reference.get("registry_auth"));
        Entries observed = ServiceSchema.FIELDS.read(spec, reference, values.entries());
        // Every forced update increments this counter, so it is compared only if the spec sets it.
        return reference.entries().containsKey("force_update")
                ? observed
                : observed.with("force_update", Value.NOTHING);
    }

    private static Value items(List<Entries> blocks) {
        return new Items(List.copyOf(blocks));
    }
}
