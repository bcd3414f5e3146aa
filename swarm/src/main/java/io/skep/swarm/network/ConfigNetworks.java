package io.skep.swarm.network;

import io.skep.plans.apply.Ownership;
import io.skep.plans.core.model.Resource;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.DocumentWriter;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.document.ObservedValues;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.EngineReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Operations on config-only networks, which are local to one engine and hold the settings for swarm networks that refer
 * to them with {@code config_from}.
 */
public final class ConfigNetworks {

    private static final String KIND = "config_network";

    private ConfigNetworks() {}

    /** Returns the Docker name of a config network. */
    static String name(Address address, Entries spec) {
        return Values.textOf(spec, ConfigNetworkSchema.NAME).orElseGet(() -> ObjectNames.dockerName(address));
    }

    /** Returns the hosts that a spec lists. */
    static List<Address> hosts(Entries spec) {
        return Values.textsOf(spec, ConfigNetworkSchema.HOSTS).stream()
                .map(text -> ObjectNames.resolveReference("host", text))
                .toList();
    }

    /** Returns the engine's local network with the given name, if there is one. */
    static Optional<ObjectNode> find(EngineReader engine, String name) throws RemoteException, InterruptedException {
        return engine.find(ApiPath.to("/networks", name).with("scope", "local"))
                .filter(network -> Networks.name(network).equals(name));
    }

    /** Returns the request body for {@code POST /networks/create}. */
    static ObjectNode createRequest(Address address, Entries spec, Ownership ownership) {
        ObjectNode document = EngineJson.object();
        document.put("Name", name(address, spec));
        document.put("CheckDuplicate", true);
        document.put("ConfigOnly", true);
        new DocumentWriter(spec, document).bool("ipv6", "EnableIPv6");
        ObjectNode ipam = DocumentWriter.getOrCreateObject(document, "IPAM");
        ipam.put("Driver", Values.textOf(spec, "ipam_driver").orElse("default"));
        DocumentWriter.putMap(ipam, "Options", Values.textMapOf(spec, "ipam_options"));
        ArrayNode pools = AddressPools.toIpamConfig(spec);
        if (!pools.isEmpty()) {
            ipam.set("Config", pools);
        }
        DocumentWriter.putMap(document, "Options", Values.textMapOf(spec, "options"));
        OwnerLabels.write(DocumentWriter.getOrCreateObject(document, "Labels"), ownership, address, spec);
        return document;
    }

    /** Converts a network from the Engine API to spec attributes. The result does not include {@code hosts}. */
    static Entries observedValues(JsonNode network) {
        JsonNode ipam = network.path("IPAM");
        ObservedValues observed = new ObservedValues()
                .text("name", network.path("Name"))
                .text("ipam_driver", ipam.path("Driver"))
                .map("ipam_options", ipam.path("Options"))
                .map("options", network.path("Options"))
                .bool("ipv6", network.path("EnableIPv6"))
                .put("labels", OwnerLabels.userLabels(network.path("Labels")));
        AddressPools.read(ipam.path("Config"), observed);
        return observed.entries();
    }

    /** Returns the outputs of a config network that are stored in the state. */
    static Entries outputs(JsonNode network) {
        return new ObservedValues().text("name", network.path("Name")).entries();
    }

    /**
     * Adds defaults and dependencies to the resources in place. A config network that lists no hosts is placed on every
     * node. Each config network depends on the engines of its hosts, and each network depends on the config networks
     * that its {@code config_from} names.
     */
    public static void applyDefaults(Map<Address, Resource> resources) {
        List<Resource> configNetworks = resources.values().stream()
                .filter(resource -> resource.address().kind().equals(KIND))
                .toList();
        for (Resource configNetwork : configNetworks) {
            resources.put(configNetwork.address(), withResolvedHosts(configNetwork, resources));
        }
        resources.replaceAll((address, resource) ->
                address.is(Kinds.NETWORK) ? withConfigDependencies(resource, configNetworks) : resource);
    }

    private static Resource withConfigDependencies(Resource network, List<Resource> configNetworks) {
        Optional<String> configFrom = Values.textOf(network.spec(), NetworkDocument.CONFIG_FROM);
        TreeSet<Address> dependencies = new TreeSet<>(network.dependencies());
        configNetworks.stream()
                .filter(configNetwork -> configFrom
                        .filter(name(configNetwork.address(), configNetwork.spec())::equals)
                        .isPresent())
                .forEach(configNetwork -> dependencies.add(configNetwork.address()));
        return withDependencies(network, dependencies);
    }

    private static Resource withResolvedHosts(Resource resource, Map<Address, Resource> resources) {
        List<Address> hosts = new ArrayList<>(hosts(resource.spec()));
        if (resource.spec().get(ConfigNetworkSchema.HOSTS) instanceof Value.Nothing) {
            resources.keySet().stream()
                    .filter(address -> address.is(Kinds.NODE))
                    .forEach(node -> hosts.add(node.host()));
        }
        TreeSet<Address> dependencies = new TreeSet<>(resource.dependencies());
        hosts.forEach(host -> dependencies.add(host.engine()));
        dependencies.retainAll(resources.keySet());
        return withDependencies(
                resource.withSpec(resource.spec().with(ConfigNetworkSchema.HOSTS, toHostsValue(hosts))), dependencies);
    }

    private static Resource withDependencies(Resource resource, SortedSet<Address> dependencies) {
        return new Resource(resource.address(), resource.spec(), dependencies, resource.location());
    }

    /** Returns the hosts as the value of a spec's {@code hosts} attribute. */
    static Value toHostsValue(List<Address> hosts) {
        return Values.texts(hosts.stream()
                .map(ConfigNetworks::toReference)
                .sorted()
                .distinct()
                .toList());
    }

    private static String toReference(Address host) {
        return host.module().isEmpty() ? host.toString().substring("host.".length()) : host.toString();
    }
}
