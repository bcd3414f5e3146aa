package io.skep.swarm.service;

import io.skep.plans.apply.Ownership;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.document.AdoptedResource;
import io.skep.swarm.engineapi.document.NonDefaultValues;
import io.skep.swarm.engineapi.document.ObjectOutputs;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.UnsupportedFields;
import io.skep.swarm.secret.ContentKind;
import io.skep.swarm.service.spec.ServiceDocument;
import io.skep.swarm.service.spec.ServiceReferences;
import io.skep.swarm.service.spec.ServiceSchema;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Converts the services of an existing swarm to topology blocks. Makes no changes to the swarm.
 *
 * @param networks the topology's network names, by network ID
 * @param secretsAndConfigs the outputs of secrets and configs, by kind and name in the topology
 */
public record ServiceImporter(Map<String, String> networks, Map<ContentKind, Map<String, Entries>> secretsAndConfigs) {

    /** Filters out the values that the swarm and the Docker CLI fill in for unset fields. */
    private static final NonDefaultValues NON_DEFAULTS = new NonDefaultValues(Map.of(
            "restart.delay", Values.text("5s"),
            "update.failure_action", Values.text("pause"),
            "stop_grace_period", Values.text("10s"),
            "mount.bind.propagation", Values.text("rprivate"),
            "isolation", Values.text("default")));

    /** Keeps a health check's leading CMD, as a Compose file does, so that handing a stack to its file changes nothing. */
    private static final Entries COMPOSE_SPELLING =
            Entries.NONE.with("health", Entries.NONE.with("command", Values.texts(List.of("CMD"))));

    private static final Set<String> ENGINE_MANAGED_FIELDS =
            Set.of("/TaskTemplate/ForceUpdate", "/TaskTemplate/Runtime");

    /** Converts one service. */
    public AdoptedResource convert(SwarmService service) {
        Address address = Address.of(Kinds.SERVICE, service.name());
        Entries observed = keepUntaggedDigest(service, observe(service, COMPOSE_SPELLING));
        Entries body = NON_DEFAULTS.filter(ServiceSchema.SCHEMA, observed).with("wait", Value.NOTHING);
        Map<String, String> networkIds = new TreeMap<>();
        service.template().networkIds().forEach(id -> networkIds.put(networks.getOrDefault(id, id), id));
        List<String> unsupported = new ArrayList<>(UnsupportedFields.describeLostFields(
                service.spec(),
                ServiceDocument.patch(
                        EngineJson.object(),
                        address,
                        observed,
                        new ServiceReferences(networkIds, secretsAndConfigs),
                        new Ownership("", "")),
                ENGINE_MANAGED_FIELDS));
        Entries desired = ServiceDocument.normalize(NonDefaultValues.withDefaults(ServiceSchema.SCHEMA, body));
        unsupported.addAll(
                UnsupportedFields.describeDifferences(ServiceSchema.SCHEMA, desired, observe(service, desired)));
        return new AdoptedResource(address, ServiceSchema.SCHEMA, body, service.id(), unsupported);
    }

    private Entries observe(SwarmService service, Entries reference) {
        Map<String, String> names = new HashMap<>();
        secretsAndConfigs
                .values()
                .forEach(outputsByName -> outputsByName.forEach(
                        (name, outputs) -> ObjectOutputs.of(outputs).id().ifPresent(id -> names.put(id, name))));
        return ServiceDocument.read(service.json(), reference, networks, names);
    }

    /**
     * Keeps the digest of an image that has no tag. A digest after a tag is dropped, because the engine added it and
     * the user did not.
     */
    private static Entries keepUntaggedDigest(SwarmService service, Entries observed) {
        String image = service.image();
        String name = image.substring(image.lastIndexOf('/') + 1);
        return name.matches("[^:@]*@.*") ? observed.with("image", Values.text(image)) : observed;
    }
}
