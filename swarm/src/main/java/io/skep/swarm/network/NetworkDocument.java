package io.skep.swarm.network;

import io.skep.plans.apply.Ownership;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.document.DocumentWriter;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.ObservedValues;
import io.skep.swarm.engineapi.document.OwnerLabels;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Converts between a network's spec and its JSON representation in the Engine API. */
final class NetworkDocument {

    static final String CONFIG_FROM = "config_from";
    private static final String ENCRYPTED = "encrypted";
    private static final Set<String> EXCLUDED_OPTIONS =
            Set.of("com.docker.network.driver.overlay.vxlanid_list", ENCRYPTED, NetworkValidator.MTU_OPTION);

    private NetworkDocument() {}

    /**
     * Returns the body with settings that have two notations (a single pool and the MTU) rewritten in their canonical
     * form.
     */
    static Entries normalize(Entries body) {
        Entries normalized = AddressPool.normalize(body);
        NetworkSpec spec = NetworkSpec.of(body);
        String mtu = spec.options().known().getOrDefault(NetworkValidator.MTU_OPTION, "");
        return mtu.matches("\\d{1,9}")
                ? normalized
                        .with("mtu", Values.number(Integer.parseInt(mtu)))
                        .with("options", spec.rawOptions().known().with(NetworkValidator.MTU_OPTION, Value.NOTHING))
                : normalized;
    }

    /** Returns the request body for {@code POST /networks/create}. */
    static ObjectNode createRequest(Address address, Entries spec, Ownership ownership) {
        NetworkSpec network = NetworkSpec.of(spec);
        ObjectNode document = EngineJson.object();
        document.put("Name", ObjectNames.dockerName(address));
        document.put("CheckDuplicate", true);
        new DocumentWriter(spec, document)
                .text("driver", "Driver")
                .bool("internal", "Internal")
                .bool("attachable", "Attachable")
                .bool("ingress", "Ingress")
                .bool("ipv6", "EnableIPv6");
        if (!network.isOverlay()) {
            // Only the overlay driver defaults to swarm scope.
            document.put("Scope", "swarm");
        }
        if (network.configFrom().known().isPresent()) {
            // The engine rejects all other settings on such a network, including the ownership labels.
            document.putObject("ConfigFrom")
                    .put("Network", network.configFrom().known().get());
            return document;
        }
        AddressPool.writeIpam(spec, document);
        TreeMap<String, String> options = new TreeMap<>(network.options().known());
        network.mtu().known().ifPresent(mtu -> options.put(NetworkValidator.MTU_OPTION, mtu.toString()));
        if (network.encrypted().is(true)) {
            options.put(ENCRYPTED, "");
        }
        DocumentWriter.putMap(document, "Options", options);
        OwnerLabels.write(document.withObjectProperty("Labels"), ownership, address, spec);
        return document;
    }

    /** Converts a network from the Engine API to spec attributes. */
    static Entries observedValues(JsonNode network) {
        ObjectNode userOptions =
                network.path("Options") instanceof ObjectNode options ? options.deepCopy() : EngineJson.object();
        ObservedValues observed = commonValues(network)
                .text("driver", network.path("Driver"))
                .text(CONFIG_FROM, network.path("ConfigFrom").path("Network"))
                .bool("attachable", network.path("Attachable"))
                .bool("internal", network.path("Internal"))
                .bool("ingress", network.path("Ingress"))
                .put(ENCRYPTED, Values.bool(network.path("Options").has(ENCRYPTED)))
                .map("options", userOptions.remove(EXCLUDED_OPTIONS));
        new SwarmNetwork(network).mtu().ifPresent(mtu -> observed.put("mtu", Values.number(mtu)));

        return observed.entries();
    }

    /** Converts a config-only network to spec attributes. The result does not include {@code hosts}. */
    static Entries configValues(JsonNode network) {
        return commonValues(network)
                .text("name", network.path("Name"))
                .map("options", network.path("Options"))
                .entries();
    }

    private static ObservedValues commonValues(JsonNode network) {
        return AddressPool.readIpam(network)
                .bool("ipv6", network.path("EnableIPv6"))
                .put("labels", OwnerLabels.userLabels(network.path("Labels")));
    }
}
