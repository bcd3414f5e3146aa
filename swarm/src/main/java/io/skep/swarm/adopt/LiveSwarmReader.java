package io.skep.swarm.adopt;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.swarm.cluster.SwarmImporter;
import io.skep.swarm.document.AdoptedResource;
import io.skep.swarm.document.ErrorText;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.legacy.LegacyImporter;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.network.NetworkImporter;
import io.skep.swarm.node.NodeImporter;
import io.skep.swarm.secret.ContentImporter;
import io.skep.swarm.secret.ContentKind;
import io.skep.swarm.service.ServiceImporter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Asks the hosts which of them are in a swarm, and a manager for all that is in it. Changes nothing; used by one thread. */
public final class LiveSwarmReader {

    private final ReadContext window;
    private final Map<String, Address> hosts = new HashMap<>();
    private final List<Address> answering = new ArrayList<>();
    private final List<String> left = new ArrayList<>();
    private Optional<EngineReader> manager = Optional.empty();
    private Optional<Membership> membership = Optional.empty();

    private LiveSwarmReader(ReadContext window) {
        this.window = window;
    }

    /**
     * The swarm that these hosts are in, and the legacy swarm where there is one; what does not answer is left, and said so.
     *
     * @throws UserError where none of them answers as a manager or is in a legacy swarm, or the managers are of several swarms
     */
    public static LiveSwarm of(ReadContext window, Collection<Address> hosts) throws RemoteException, InterruptedException {
        LiveSwarmReader reading = new LiveSwarmReader(window);
        for (Address host : hosts) {
            reading.ask(host);
        }
        SortedMap<Address, AdoptedResource> legacy = LegacyImporter.on(window, reading.answering, reading.left);
        return reading.manager.isEmpty() && !legacy.isEmpty() ? reading.legacyOnly(legacy) : reading.read(legacy);
    }

    private void ask(Address host) throws InterruptedException {
        try {
            EngineReader engine = HostEngines.look(window, host);
            Membership told = Membership.of(engine);
            answering.add(host);
            if (!told.nodeId().isEmpty()) {
                hosts.put(told.nodeId(), host);
            }
            if (!told.manager()) {
                return;
            }
            if (told.leaderless()) {
                left.add(host + " manages a swarm that has no leader, and cannot tell which one");
                return;
            }
            Optional<String> other = membership.map(Membership::clusterId).filter(id -> !id.equals(told.clusterId()));
            if (other.isPresent()) {
                throw new UserError(host + " manages the swarm " + told.clusterId() + ", another host the swarm "
                        + other.get() + ". A topology has one swarm: leave the hosts of one of them out");
            }
            manager = manager.or(() -> Optional.of(engine));
            membership = membership.or(() -> Optional.of(told));
        } catch (RemoteException silent) {
            left.add(host + " does not answer: " + ErrorText.of(silent));
        }
    }

    private LiveSwarm legacyOnly(SortedMap<Address, AdoptedResource> legacy) {
        return new LiveSwarm(Optional.empty(), new TreeMap<>(), legacy, List.of(), List.of(), List.copyOf(left));
    }

    private LiveSwarm read(SortedMap<Address, AdoptedResource> legacy) throws RemoteException, InterruptedException {
        EngineReader engine = manager.orElseThrow(() -> new UserError(
                "None of the hosts manages a swarm" + (left.isEmpty() ? "" : ": " + String.join("; ", left))
                        + ". Name one that does (docker node ls answers there)"));
        TreeMap<Address, AdoptedResource> nodes = new TreeMap<>();
        List<SwarmMember> members = new ArrayList<>();
        for (ObjectNode node : NodeImporter.in(engine)) {
            Optional<Address> host = Optional.ofNullable(hosts.get(NodeImporter.id(node)));
            host.ifPresent(address -> nodes.put(address, NodeImporter.of(node, address)));
            members.add(new SwarmMember(NodeImporter.hostname(node), NodeImporter.address(node), NodeImporter.id(node), host));
        }
        List<AdoptedResource> objects = objects(engine);
        volumes(engine);
        return new LiveSwarm(
                Optional.of(SwarmImporter.of(membership.orElseThrow())),
                nodes,
                legacy,
                objects,
                members,
                List.copyOf(left));
    }

    private List<AdoptedResource> objects(EngineReader engine) throws RemoteException, InterruptedException {
        List<AdoptedResource> objects = new ArrayList<>();
        Map<String, String> networks = new HashMap<>();
        for (ObjectNode network : engine.list(ApiPath.to("/networks"))) {
            networks.put(network.path("Id").asString(""), network.path("Name").asString(""));
        }
        for (ObjectNode network : NetworkImporter.in(engine)) {
            if (takes("network", network.path("Name").asString(""), network.path("Labels"))) {
                objects.add(NetworkImporter.of(network));
            }
        }
        Map<ContentKind, Map<String, Entries>> contents = new EnumMap<>(ContentKind.class);
        for (ContentKind kind : ContentKind.values()) {
            contents.put(kind, contents(engine, kind, objects));
        }
        ServiceImporter services = new ServiceImporter(networks, contents);
        for (ObjectNode service : ServiceImporter.in(engine)) {
            JsonNode spec = service.path("Spec");
            if (takes("service", spec.path("Name").asString(""), spec.path("Labels"))) {
                objects.add(services.of(service));
            }
        }
        return objects;
    }

    private Map<String, Entries> contents(EngineReader engine, ContentKind kind, List<AdoptedResource> objects)
            throws RemoteException, InterruptedException {
        Map<String, Entries> known = new TreeMap<>();
        for (ObjectNode object : ContentImporter.in(engine, kind)) {
            JsonNode spec = object.path("Spec");
            String name = spec.path("Name").asString("");
            String called = called(name, known);
            known.put(called, ContentImporter.outputs(object));
            if (takes(kind.word(), called, spec.path("Labels"))) {
                objects.add(ContentImporter.of(object, kind, called));
            }
        }
        return known;
    }

    /** A name that the language can refer to. */
    private static String called(String name, Map<String, Entries> taken) {
        String plain = name.replaceAll("[^A-Za-z0-9_-]", "-");
        String called = ValuePrinter.isName(plain) ? plain : "_" + plain;
        while (taken.containsKey(called)) {
            called += "_";
        }
        return called;
    }

    /** Whether the topology can have it; else it is told why it is left. */
    private boolean takes(String kind, String name, JsonNode labels) {
        if (!OwnerLabels.unmarked(labels)) {
            left.add(kind + " " + name + " belongs to another topology of skep ("
                    + OwnerLabels.foreign(labels, window.ownership()).orElse("ours") + ")");
            return false;
        } else if (!ValuePrinter.isName(name)
                || !ObjectNames.docker(Address.of(kind, name)).equals(name)) {
            left.add(kind + " " + name + " has a name that a block of the topology cannot have");
            return false;
        }
        return true;
    }

    private void volumes(EngineReader engine) throws RemoteException, InterruptedException {
        for (JsonNode volume : engine.get(ApiPath.to("/volumes")).path("Volumes")) {
            if (volume.has("ClusterVolume")) {
                left.add("cluster volume " + volume.path("Name").asString("") + " cannot be taken up");
            }
        }
    }
}
