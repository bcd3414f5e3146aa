package io.skep.swarm.service;

import io.skep.plans.apply.Ownership;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.AdoptedResource;
import io.skep.swarm.document.NonDefaultValues;
import io.skep.swarm.document.UnsupportedFields;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.secret.ContentKind;
import io.skep.swarm.service.spec.NetworkMapper;
import io.skep.swarm.service.spec.ServiceDocument;
import io.skep.swarm.service.spec.ServiceReferences;
import io.skep.swarm.service.spec.ServiceSchema;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.node.ObjectNode;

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
            "stop_grace_period", Values.text("10s"),
            "mount.bind.propagation", Values.text("rprivate"),
            "isolation", Values.text("default")));

    /** Keeps a health check's leading CMD, as a Compose file does, so that handing a stack to its file changes nothing. */
    private static final Entries COMPOSE_SPELLING =
            Entries.NONE.with("health", Entries.NONE.with("command", Values.texts(List.of("CMD"))));

    private static final Set<String> ENGINE_MANAGED_FIELDS =
            Set.of("/TaskTemplate/ForceUpdate", "/TaskTemplate/Runtime");

    /** Returns all services in the swarm, regardless of who created them. */
    public static List<ObjectNode> listServices(EngineReader manager) throws RemoteException, InterruptedException {
        return manager.list(ApiPath.to("/services"));
    }

    /** Converts one service. */
    public AdoptedResource convert(ObjectNode service) {
        Address address =
                Address.of(Kinds.SERVICE, service.path("Spec").path("Name").asString(""));
        Entries observed = keepUntaggedDigest(service, observe(service, COMPOSE_SPELLING));
        Entries body = NON_DEFAULTS.filter(ServiceSchema.SCHEMA, observed).with("wait", Value.NOTHING);
        Map<String, String> networkIds = new TreeMap<>();
        NetworkMapper.ids(service).forEach(id -> networkIds.put(networks.getOrDefault(id, id), id));
        List<String> unsupported = new ArrayList<>(UnsupportedFields.describeLostFields(
                service.path("Spec"),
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
        return new AdoptedResource(
                address, ServiceSchema.SCHEMA, body, service.path("ID").asString(""), unsupported);
    }

    private Entries observe(ObjectNode service, Entries reference) {
        Map<String, String> names = new HashMap<>();
        secretsAndConfigs
                .values()
                .forEach(outputsByName -> outputsByName.forEach((name, outputs) ->
                        Values.textOf(outputs, ContentKind.ID).ifPresent(id -> names.put(id, name))));
        return ServiceDocument.read(service, reference, networks, names);
    }

    /**
     * Keeps the digest of an image that has no tag. A digest after a tag is dropped, because the engine added it and
     * the user did not.
     */
    private static Entries keepUntaggedDigest(ObjectNode service, Entries observed) {
        String image = service.path("Spec")
                .path("TaskTemplate")
                .path("ContainerSpec")
                .path("Image")
                .asString("");
        String name = image.substring(image.lastIndexOf('/') + 1);
        return name.matches("[^:@]*@.*") ? observed.with("image", Values.text(image)) : observed;
    }
}
