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

/** A network as the engine's documents say it, both ways. */
final class NetworkDocument {

    static final String CONFIG_FROM = "config_from";
    private static final String OVERLAY = "overlay";
    private static final String ENCRYPTED = "encrypted";
    private static final Set<String> THE_DRIVERS_OWN =
            Set.of("com.docker.network.driver.overlay.vxlanid_list", ENCRYPTED, NetworkValidator.MTU);

    private NetworkDocument() {}

    /** A body with what is spelled in two ways spelled in one. */
    static Entries settled(Entries body) {
        Entries settled = AddressPools.settled(body);
        Entries options = Values.entriesOf(body, "options");
        String mtu = Values.textOf(options, NetworkValidator.MTU).orElse("");
        return mtu.matches("\\d{1,9}")
                ? settled.with("mtu", Values.number(Integer.parseInt(mtu)))
                        .with("options", options.with(NetworkValidator.MTU, Value.NOTHING))
                : settled;
    }

    /** The swarm's network of a name; local networks of the manager's host do not count. */
    static Optional<ObjectNode> find(EngineReader manager, String name) throws RemoteException, InterruptedException {
        return filtered(manager, "name", name).stream()
                .filter(network -> network.path("Name").asString("").equals(name))
                .findFirst();
    }

    /** The swarm's networks that pass one of the engine's filters. */
    static List<ObjectNode> filtered(EngineReader manager, String filter, String text)
            throws RemoteException, InterruptedException {
        return inSwarm(manager, ApiPath.to("/networks").filtered(new TreeMap<>(Map.of(filter, List.of(text)))));
    }

    /** The network that carries the routing mesh. */
    static Optional<ObjectNode> ingress(EngineReader manager) throws RemoteException, InterruptedException {
        return inSwarm(manager, ApiPath.to("/networks")).stream()
                .filter(network -> network.path("Ingress").asBoolean(false))
                .findFirst();
    }

    private static List<ObjectNode> inSwarm(EngineReader manager, ApiPath route)
            throws RemoteException, InterruptedException {
        return manager.list(route).stream()
                .filter(network -> network.path("Scope").asString("").equals("swarm"))
                .toList();
    }

    /** The body of {@code POST /networks/create}. */
    static ObjectNode create(Address address, Entries spec, Ownership ownership) {
        ObjectNode document = EngineJson.object();
        document.put("Name", ObjectNames.docker(address));
        document.put("CheckDuplicate", true);
        new DocumentWriter(spec, document)
                .text("driver", "Driver")
                .bool("internal", "Internal")
                .bool("attachable", "Attachable")
                .bool("ingress", "Ingress")
                .bool("ipv6", "EnableIPv6");
        if (Values.textOf(spec, "driver").filter(OVERLAY::equals).isEmpty()) {
            // Only an overlay is one of the swarm without being told.
            document.put("Scope", "swarm");
        }
        Optional<String> from = Values.textOf(spec, CONFIG_FROM);
        if (from.isPresent()) {
            // Engines refuse whatever else is said of it, marks included.
            DocumentWriter.inner(document, "ConfigFrom").put("Network", from.get());
            return document;
        }
        ObjectNode ipam = DocumentWriter.inner(document, "IPAM");
        ipam.put("Driver", Values.textOf(spec, "ipam_driver").orElse("default"));
        DocumentWriter.map(ipam, "Options", Values.textMapOf(spec, "ipam_options"));
        ArrayNode pools = AddressPools.written(spec);
        if (!pools.isEmpty()) {
            ipam.set("Config", pools);
        }
        TreeMap<String, String> options = new TreeMap<>(Values.textMapOf(spec, "options"));
        Values.textOf(spec, "mtu").ifPresent(mtu -> options.put(NetworkValidator.MTU, mtu));
        if (Values.boolOf(spec, ENCRYPTED).orElse(false)) {
            options.put(ENCRYPTED, "");
        }
        DocumentWriter.map(document, "Options", options);
        OwnerLabels.write(DocumentWriter.inner(document, "Labels"), ownership, address, spec);
        return document;
    }

    /** What an engine tells of a network, named as in the spec. */
    static Entries seen(JsonNode network) {
        Entries options = new ObservedValues().map("options", network.path("Options")).entries();
        Entries others = Values.entriesOf(options, "options");
        for (String own : THE_DRIVERS_OWN) {
            others = others.with(own, Value.NOTHING);
        }
        JsonNode ipam = network.path("IPAM");
        ObservedValues seeing = new ObservedValues()
                .text("driver", network.path("Driver"))
                .text("ipam_driver", ipam.path("Driver"))
                .map("ipam_options", ipam.path("Options"))
                .text(CONFIG_FROM, network.path("ConfigFrom").path("Network"))
                .bool("attachable", network.path("Attachable"))
                .bool("internal", network.path("Internal"))
                .bool("ipv6", network.path("EnableIPv6"))
                .bool("ingress", network.path("Ingress"))
                .put(ENCRYPTED, Values.bool(network.path("Options").has(ENCRYPTED)))
                .put("options", others)
                .put("labels", OwnerLabels.seen(network.path("Labels")));
        Optional.of(network.path("Options").path(NetworkValidator.MTU).asString(""))
                .filter(mtu -> mtu.matches("\\d{1,9}"))
                .ifPresent(mtu -> seeing.put("mtu", Values.number(Integer.parseInt(mtu))));
        AddressPools.read(ipam.path("Config"), seeing);
        return seeing.entries();
    }

    /** Whether a spec takes its settings from a network of each node, be its name known yet or not. */
    static boolean takes(Entries spec) {
        return !(spec.get(CONFIG_FROM) instanceof Value.Nothing);
    }

    /** The network of each node that holds its settings; empty where it holds them itself. */
    static String from(JsonNode network) {
        return network.path("ConfigFrom").path("Network").asString("");
    }

    /** What is recorded of a network. */
    static Entries outputs(JsonNode network) {
        return new ObservedValues()
                .text(NetworkType.ID, network.path("Id"))
                .text("name", network.path("Name"))
                .entries();
    }

    /** The same of one that is ours, given what is recorded: where it cannot bear our marks, the record says so. */
    static Entries ownOutputs(JsonNode network, Entries recorded) {
        boolean bare = !from(network).isEmpty() && OwnerLabels.unmarked(network.path("Labels"));
        Entries outputs = OwnerLabels.kept(recorded, outputs(network));
        return bare ? outputs.with(OwnerLabels.TAKEN_UP, Values.bool(true)) : outputs;
    }
}
