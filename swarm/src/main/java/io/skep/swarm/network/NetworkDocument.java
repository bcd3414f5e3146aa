package io.skep.swarm.network;

import io.skep.plans.apply.Ownership;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts between a network's spec and its JSON representation in the Engine API, and looks up swarm-scoped networks.
 */
final class NetworkDocument {

    static final String CONFIG_FROM = "config_from";
    private static final String OVERLAY = "overlay";
    private static final String ENCRYPTED = "encrypted";
    private static final Set<String> EXCLUDED_OPTIONS =
            Set.of("com.docker.network.driver.overlay.vxlanid_list", ENCRYPTED, NetworkValidator.MTU_OPTION);

    private NetworkDocument() {}

    /**
     * Returns the body with settings that have two notations (a single pool and the MTU) rewritten in their canonical
     * form.
     */
    static Entries normalize(Entries body) {
        Entries normalized = AddressPools.normalize(body);
        Entries options = Values.entriesOf(body, "options");
        String mtu = Values.textOf(options, NetworkValidator.MTU_OPTION).orElse("");
        return mtu.matches("\\d{1,9}")
                ? normalized
                        .with("mtu", Values.number(Integer.parseInt(mtu)))
                        .with("options", options.with(NetworkValidator.MTU_OPTION, Value.NOTHING))
                : normalized;
    }

    /** Returns the swarm-scoped network with the given name. Local networks on the manager's host are ignored. */
    static Optional<ObjectNode> find(EngineReader manager, String name) throws RemoteException, InterruptedException {
        return listFiltered(manager, "name", name).stream()
                .filter(network -> network.path("Name").asString("").equals(name))
                .findFirst();
    }

    /** Returns the swarm-scoped networks that match an Engine API filter. */
    static List<ObjectNode> listFiltered(EngineReader manager, String filter, String value)
            throws RemoteException, InterruptedException {
        return listSwarmScoped(
                manager, ApiPath.to("/networks").withFilters(new TreeMap<>(Map.of(filter, List.of(value)))));
    }

    /** Returns the ingress network, if there is one. */
    static Optional<ObjectNode> findIngress(EngineReader manager) throws RemoteException, InterruptedException {
        return listSwarmScoped(manager, ApiPath.to("/networks")).stream()
                .filter(network -> network.path("Ingress").asBoolean(false))
                .findFirst();
    }

    private static List<ObjectNode> listSwarmScoped(EngineReader manager, ApiPath path)
            throws RemoteException, InterruptedException {
        return manager.list(path).stream()
                .filter(network -> network.path("Scope").asString("").equals("swarm"))
                .toList();
    }

    /** Returns the request body for {@code POST /networks/create}. */
    static ObjectNode createRequest(Address address, Entries spec, Ownership ownership) {
        ObjectNode document = EngineJson.object();
        document.put("Name", ObjectNames.dockerName(address));
        document.put("CheckDuplicate", true);
        new DocumentWriter(spec, document)
                .text("driver", "Driver")
                .bool("internal", "Internal")
                .bool("attachable", "Attachable")
                .bool("ingress", "Ingress")
                .bool("ipv6", "EnableIPv6");
        if (Values.textOf(spec, "driver").filter(OVERLAY::equals).isEmpty()) {
            // Only the overlay driver defaults to swarm scope.
            document.put("Scope", "swarm");
        }
        Optional<String> configFrom = Values.textOf(spec, CONFIG_FROM);
        if (configFrom.isPresent()) {
            // The engine rejects all other settings on such a network, including the ownership labels.
            DocumentWriter.getOrCreateObject(document, "ConfigFrom").put("Network", configFrom.get());
            return document;
        }
        ObjectNode ipam = DocumentWriter.getOrCreateObject(document, "IPAM");
        ipam.put("Driver", Values.textOf(spec, "ipam_driver").orElse("default"));
        DocumentWriter.putMap(ipam, "Options", Values.textMapOf(spec, "ipam_options"));
        ArrayNode pools = AddressPools.toIpamConfig(spec);
        if (!pools.isEmpty()) {
            ipam.set("Config", pools);
        }
        TreeMap<String, String> options = new TreeMap<>(Values.textMapOf(spec, "options"));
        Values.textOf(spec, "mtu").ifPresent(mtu -> options.put(NetworkValidator.MTU_OPTION, mtu));
        if (Values.boolOf(spec, ENCRYPTED).orElse(false)) {
            options.put(ENCRYPTED, "");
        }
        DocumentWriter.putMap(document, "Options", options);
        OwnerLabels.write(DocumentWriter.getOrCreateObject(document, "Labels"), ownership, address, spec);
        return document;
    }

    /** Converts a network from the Engine API to spec attributes. */
    static Entries observedValues(JsonNode network) {
        Entries options =
                new ObservedValues().map("options", network.path("Options")).entries();
        Entries userOptions = Values.entriesOf(options, "options");
        for (String excluded : EXCLUDED_OPTIONS) {
            userOptions = userOptions.with(excluded, Value.NOTHING);
        }
        JsonNode ipam = network.path("IPAM");
        ObservedValues observed = new ObservedValues()
                .text("driver", network.path("Driver"))
                .text("ipam_driver", ipam.path("Driver"))
                .map("ipam_options", ipam.path("Options"))
                .text(CONFIG_FROM, network.path("ConfigFrom").path("Network"))
                .bool("attachable", network.path("Attachable"))
                .bool("internal", network.path("Internal"))
                .bool("ipv6", network.path("EnableIPv6"))
                .bool("ingress", network.path("Ingress"))
                .put(ENCRYPTED, Values.bool(network.path("Options").has(ENCRYPTED)))
                .put("options", userOptions)
                .put("labels", OwnerLabels.userLabels(network.path("Labels")));
        Optional.of(network.path("Options").path(NetworkValidator.MTU_OPTION).asString(""))
                .filter(mtu -> mtu.matches("\\d{1,9}"))
                .ifPresent(mtu -> observed.put("mtu", Values.number(Integer.parseInt(mtu))));
        AddressPools.read(ipam.path("Config"), observed);
        return observed.entries();
    }

    /** Returns whether a spec sets {@code config_from}, even if the value is not known yet. */
    static boolean usesConfigFrom(Entries spec) {
        return !(spec.get(CONFIG_FROM) instanceof Value.Nothing);
    }

    /**
     * Returns the name of the config-only network that holds a network's settings, or an empty string if there is none.
     */
    static String configFrom(JsonNode network) {
        return network.path("ConfigFrom").path("Network").asString("");
    }

    /** Returns the outputs of a network that are stored in the state. */
    static Entries outputs(JsonNode network) {
        return new ObservedValues()
                .text(NetworkType.ID, network.path("Id"))
                .text("name", network.path("Name"))
                .entries();
    }

    /**
     * Returns the outputs of a managed network, carrying over the {@code imported} flag from the state. A network that
     * cannot have ownership labels is flagged as imported, so that the state records its ownership.
     */
    static Entries managedOutputs(JsonNode network, Entries storedOutputs) {
        boolean unlabeled = !configFrom(network).isEmpty() && OwnerLabels.hasNoOwner(network.path("Labels"));
        Entries outputs = OwnerLabels.keepImportedFlag(storedOutputs, outputs(network));
        return unlabeled ? outputs.with(OwnerLabels.IMPORTED, Values.bool(true)) : outputs;
    }
}
