package io.skep.swarm.network;

import io.skep.plans.apply.Ownership;
import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.document.DocumentWriter;
import io.skep.swarm.engineapi.document.OwnerLabels;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Operations on config-only networks, which are local to one engine and hold the settings for swarm networks that refer
 * to them with {@code config_from}.
 */
public final class ConfigNetworks {

    /**
     * The label that stores the address pools, because Docker Engine 29 does not report them for a
     * config-only network.
     */
    private static final String POOLS_LABEL = "io.skep.pools";

    private ConfigNetworks() {}

    /** Returns the request body for {@code POST /networks/create}. */
    static ObjectNode createRequest(Address address, Entries spec, Ownership ownership) {
        ObjectNode document = EngineJson.object();
        document.put("Name", ConfigNetworkSpec.of(spec).dockerName(address));
        document.put("CheckDuplicate", true);
        document.put("ConfigOnly", true);
        new DocumentWriter(spec, document).bool("ipv6", "EnableIPv6");
        AddressPool.writeIpam(spec, document);
        new DocumentWriter(spec, document).map("options", "Options");
        OwnerLabels.write(document.withObjectProperty("Labels"), ownership, address, spec);
        document.withObjectProperty("Labels").put(POOLS_LABEL, EngineJson.write(poolsOf(spec)));
        return document;
    }

    /**
     * Converts a managed network to spec attributes, without {@code hosts}.
     *
     * @param created the spec that the network was created from. Its pools are assumed if the engine reports none and
     *     the network has no {@link #POOLS_LABEL}.
     */
    static Entries observedValues(SwarmNetwork network, Entries created, Entries desired) {
        ObjectNode json = (ObjectNode) network.json().deepCopy();
        if (json.at("/IPAM/Config").isEmpty()) {
            JsonNode label = network.labels().path(POOLS_LABEL);
            json.withObjectProperty("IPAM")
                    .set("Config", label.isString() ? EngineJson.parse(label.asString()) : poolsOf(created));
        }
        return NetworkDocument.configValues(AddressPool.spelledAs(desired, AddressPool.spelledAs(created, json)));
    }

    private static JsonNode poolsOf(Entries spec) {
        ObjectNode request = EngineJson.object();
        AddressPool.writeIpam(spec, request);
        return request.withArray("/IPAM/Config");
    }

    /**
     * Adds defaults and dependencies to the resources in place. A config network that lists no hosts is placed on every
     * node. Each config network depends on the engines of its hosts, and each network depends on the config networks
     * that its {@code config_from} names.
     */
    public static void applyDefaults(Map<Address, Resource> resources) {
        List<Resource> configNetworks = resources.values().stream()
                .filter(resource -> resource.address().is(ConfigNetworkType.KIND))
                .toList();
        for (Resource configNetwork : configNetworks) {
            resources.put(configNetwork.address(), withResolvedHosts(configNetwork, resources));
        }
        resources.replaceAll((address, resource) ->
                address.is(Kinds.NETWORK) ? withConfigDependencies(resource, configNetworks) : resource);
    }

    private static Resource withConfigDependencies(Resource network, List<Resource> configNetworks) {
        Optional<String> configFrom =
                NetworkSpec.of(network.spec()).configFrom().known();
        return network.dependingOn(configNetworks.stream()
                .filter(configNetwork -> configFrom
                        .filter(ConfigNetworkSpec.of(configNetwork.spec()).dockerName(configNetwork.address())::equals)
                        .isPresent())
                .map(Resource::address)
                .toList());
    }

    private static Resource withResolvedHosts(Resource resource, Map<Address, Resource> resources) {
        List<Address> hosts =
                new ArrayList<>(ConfigNetworkSpec.of(resource.spec()).hosts());
        if (resource.spec().get(ConfigNetworkSpec.HOSTS) instanceof Value.Nothing) {
            resources.keySet().stream()
                    .filter(address -> address.is(Kinds.NODE))
                    .forEach(node -> hosts.add(node.host()));
        }
        TreeSet<Address> dependencies = new TreeSet<>(resource.dependencies());
        hosts.forEach(host -> dependencies.add(host.engine()));
        dependencies.retainAll(resources.keySet());
        return resource.withSpec(resource.spec().with(ConfigNetworkSpec.HOSTS, toHostsValue(hosts)))
                .withDependencies(dependencies);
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
        return host.module().isEmpty() ? host.toString().substring(Kinds.HOST.length() + 1) : host.toString();
    }
}
