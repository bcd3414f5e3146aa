package io.skep.swarm.service;

import io.skep.plans.apply.Ownership;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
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
 * The services of a live swarm as a topology would ask for them. Changes nothing.
 *
 * @param networks what the topology calls networks, by id
 * @param contents outputs of secrets and configs, by kind and what the topology calls them
 */
public record ServiceImporter(Map<String, String> networks, Map<ContentKind, Map<String, Entries>> contents) {

    /** What the swarm and its command line write into services of which nobody said anything. */
    private static final NonDefaultValues UNUSUAL = new NonDefaultValues(Map.of(
            "restart.delay", Values.text("5s"),
            "stop_grace_period", Values.text("10s"),
            "mount.bind.propagation", Values.text("rprivate"),
            "isolation", Values.text("default")));

    private static final Set<String> THE_ENGINES_OWN = Set.of("/TaskTemplate/ForceUpdate", "/TaskTemplate/Runtime");

    /** All there are, whoever made them. */
    public static List<ObjectNode> in(EngineReader manager) throws RemoteException, InterruptedException {
        return manager.list(ApiPath.to("/services"));
    }

    /** One of them. */
    public AdoptedResource of(ObjectNode service) {
        Address address =
                Address.of("service", service.path("Spec").path("Name").asString(""));
        Entries seen = image(service, seen(service, Entries.NONE));
        Entries body = UNUSUAL.of(ServiceSchema.SCHEMA, seen).with("wait", Value.NOTHING);
        Map<String, String> byName = new TreeMap<>();
        NetworkMapper.ids(service).forEach(id -> byName.put(networks.getOrDefault(id, id), id));
        List<String> unsaid = new ArrayList<>(UnsupportedFields.fields(
                service.path("Spec"),
                ServiceDocument.patch(
                        EngineJson.object(), address, seen, new ServiceReferences(byName, contents), new Ownership("", "")),
                THE_ENGINES_OWN));
        Entries wanted = ServiceDocument.settled(NonDefaultValues.filled(ServiceSchema.SCHEMA, body));
        unsaid.addAll(UnsupportedFields.differences(ServiceSchema.SCHEMA, wanted, seen(service, wanted)));
        return new AdoptedResource(
                address, ServiceSchema.SCHEMA, body, service.path("ID").asString(""), unsaid);
    }

    private Entries seen(ObjectNode service, Entries like) {
        Map<String, String> names = new HashMap<>();
        contents.values()
                .forEach(known -> known.forEach((name, outputs) ->
                        Values.textOf(outputs, ContentKind.ID).ifPresent(id -> names.put(id, name))));
        return ServiceDocument.seen(service, like, networks, names);
    }

    /** The digest that an engine added to a tag is nobody's wish; alone it is. */
    private static Entries image(ObjectNode service, Entries seen) {
        String whole = service.path("Spec")
                .path("TaskTemplate")
                .path("ContainerSpec")
                .path("Image")
                .asString("");
        String name = whole.substring(whole.lastIndexOf('/') + 1);
        return name.matches("[^:@]*@.*") ? seen.with("image", Values.text(whole)) : seen;
    }
}
