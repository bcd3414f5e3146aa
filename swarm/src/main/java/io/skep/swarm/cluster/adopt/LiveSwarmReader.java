package io.skep.swarm.cluster.adopt;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.swarm.cluster.SwarmDocument;
import io.skep.swarm.cluster.legacy.LegacyImporter;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.document.AdoptedResource;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.OwnerLabels;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmVolume;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.manager.NodeDocument;
import io.skep.swarm.manager.NodeOutputs;
import io.skep.swarm.network.NetworkImporter;
import io.skep.swarm.network.SwarmNetwork;
import io.skep.swarm.secret.ContentKind;
import io.skep.swarm.secret.SwarmContent;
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
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * Discovers a running swarm for adoption: queries each host for its membership, then one manager for the swarm's
 * objects. Read-only and not thread-safe.
 */
public final class LiveSwarmReader {

    private final ReadContext context;
    private final Map<String, Address> hostsByNodeId = new HashMap<>();
    private final List<Address> reachableHosts = new ArrayList<>();
    private final List<String> skipped = new ArrayList<>();
    private Optional<EngineReader> manager = Optional.empty();
    private Optional<Membership> membership = Optional.empty();

    private LiveSwarmReader(ReadContext context) {
        this.context = context;
    }

    /**
     * Reads the swarm and any legacy swarm that the hosts belong to. Unreachable hosts are listed as skipped.
     *
     * @throws UserError if no reachable host is a manager or in a legacy swarm, if the managers belong to different
     *     swarms, or if another state manages the swarm
     */
    public static LiveSwarm of(ReadContext context, Collection<Address> hosts)
            throws RemoteException, InterruptedException {
        LiveSwarmReader reader = new LiveSwarmReader(context);
        for (Address host : hosts) {
            reader.queryHost(host);
        }
        SortedMap<Address, AdoptedResource> legacy =
                LegacyImporter.discover(context, reader.reachableHosts, reader.skipped);
        return reader.manager.isEmpty() && !legacy.isEmpty() ? reader.legacyOnly(legacy) : reader.readSwarm(legacy);
    }

    private void queryHost(Address host) throws InterruptedException {
        try {
            EngineReader engine = HostEngines.reader(context, host);
            Membership reported = Membership.of(engine);
            reachableHosts.add(host);
            if (!reported.nodeId().isEmpty()) {
                hostsByNodeId.put(reported.nodeId(), host);
            }
            if (!reported.isManager()) {
                return;
            }
            if (reported.isLeaderless()) {
                skipped.add(host + " is a manager of a swarm that has no leader, so it cannot report the swarm's ID");
                return;
            }
            Optional<String> otherClusterId =
                    membership.map(Membership::clusterId).filter(id -> !id.equals(reported.clusterId()));
            if (otherClusterId.isPresent()) {
                throw new UserError(host + " manages swarm " + reported.clusterId()
                        + ", but another host manages swarm " + otherClusterId.get()
                        + ". A topology has only one swarm. Omit the hosts of one of them");
            }
            manager = manager.or(() -> Optional.of(engine));
            membership = membership.or(() -> Optional.of(reported));
        } catch (RemoteException e) {
            skipped.add(host + " is unreachable: " + FailureMessage.of(e));
        }
    }

    private LiveSwarm legacyOnly(SortedMap<Address, AdoptedResource> legacy) {
        return new LiveSwarm(Optional.empty(), new TreeMap<>(), legacy, List.of(), List.of(), List.copyOf(skipped));
    }

    private LiveSwarm readSwarm(SortedMap<Address, AdoptedResource> legacy)
            throws RemoteException, InterruptedException {
        EngineReader engine = manager.orElseThrow(() -> new UserError(
                "None of the hosts is a swarm manager" + (skipped.isEmpty() ? "" : ": " + String.join("; ", skipped))
                        + ". Specify a host on which `docker node ls` succeeds"));
        requireNoOtherOwner();
        TreeMap<Address, AdoptedResource> nodes = new TreeMap<>();
        List<SwarmMember> members = new ArrayList<>();
        for (NodeView node : engine.nodes()) {
            Optional<Address> host = Optional.ofNullable(hostsByNodeId.get(node.id()));
            host.ifPresent(address -> nodes.put(address, NodeDocument.toResource(node, address)));
            members.add(new SwarmMember(
                    node.hostname(),
                    NodeOutputs.of(NodeDocument.outputs(node)).address().orElse(""),
                    node.id(),
                    node.isDown(),
                    host));
        }
        List<AdoptedResource> objects = readObjects(engine);
        SwarmVolume.listAll(engine).stream()
                .filter(SwarmVolume::isClusterVolume)
                .forEach(volume -> skipped.add("cluster volume " + volume.name() + " cannot be adopted"));
        return new LiveSwarm(
                Optional.of(SwarmDocument.toResource(membership.orElseThrow())),
                nodes,
                legacy,
                objects,
                members,
                List.copyOf(skipped));
    }

    /** No plan would import a swarm that another state manages. */
    private void requireNoOtherOwner() {
        JsonNode labels = membership.orElseThrow().cluster().labels();
        Optional<String> reason = OwnerLabels.unmanagedReason(labels, context.ownership());
        if (reason.isPresent() && !OwnerLabels.hasNoOwner(labels)) {
            throw new UserError(
                    "Cannot adopt the swarm, because " + reason.get() + ". A swarm has only one topology.",
                    NextStep.manual(
                            "To deploy an application there, add its stack to that topology (docs/guides/pipelines.md)."),
                    NextStep.manual("If that topology's state is lost, run `skep recover` in its directory."));
        }
    }

    private List<AdoptedResource> readObjects(EngineReader engine) throws RemoteException, InterruptedException {
        List<AdoptedResource> objects = new ArrayList<>();
        Map<String, String> networks = new HashMap<>();
        SwarmNetwork.list(engine).forEach(network -> networks.put(network.id(), network.name()));
        for (SwarmNetwork network : SwarmNetwork.list(engine)) {
            if (network.isSwarmScoped()
                    && !network.isIngress()
                    && checkAdoptable(Kinds.NETWORK, network.name(), network.labels())) {
                objects.add(NetworkImporter.toResource(
                        network, membership.orElseThrow().cluster()));
            }
        }
        Map<ContentKind, Map<String, Entries>> contents = new EnumMap<>(ContentKind.class);
        for (ContentKind kind : ContentKind.values()) {
            contents.put(kind, readContents(engine, kind, objects));
        }
        ServiceImporter services = new ServiceImporter(networks, contents);
        for (SwarmService service : SwarmService.list(engine)) {
            if (checkAdoptable(Kinds.SERVICE, service.name(), service.labels())) {
                objects.add(services.convert(service));
            }
        }
        return objects;
    }

    /**
     * Adds the adoptable secrets or configs to {@code objects}. Returns the outputs of all of them,
     * by the name that a service's block uses to refer to them.
     */
    private Map<String, Entries> readContents(EngineReader engine, ContentKind kind, List<AdoptedResource> objects)
            throws RemoteException, InterruptedException {
        Map<String, Entries> outputsByName = new TreeMap<>();
        Map<Boolean, List<SwarmContent>> byAdoptable = SwarmContent.list(engine, kind).stream()
                .collect(Collectors.partitioningBy(content -> OwnerLabels.hasNoOwner(content.labels())));
        // An object that already has an owner gets no block, so services refer to it by its Docker name.
        // Here, checkAdoptable only records why it is skipped.
        for (SwarmContent content : byAdoptable.getOrDefault(false, List.of())) {
            checkAdoptable(kind.keyword(), content.name(), content.labels());
            outputsByName.put(content.name(), content.outputs());
        }
        for (SwarmContent content : byAdoptable.getOrDefault(true, List.of())) {
            String blockName = uniqueBlockName(kind, content.name(), outputsByName);
            outputsByName.put(blockName, content.outputs());
            if (checkAdoptable(kind.keyword(), blockName, content.labels())) {
                objects.add(content.toResource(kind, blockName));
            }
        }
        return outputsByName;
    }

    /** Returns a block name, derived from the object's name, that is a valid identifier and not yet taken. */
    private static String uniqueBlockName(ContentKind kind, String name, Map<String, Entries> taken) {
        String sanitized = name.replaceAll("[^A-Za-z0-9_-]", "-");
        String blockName = ValuePrinter.isIdentifier(sanitized) ? sanitized : kind.keyword() + "-" + sanitized;
        while (taken.containsKey(blockName)) {
            blockName += "_";
        }
        return blockName;
    }

    /** Returns whether the object can be adopted. If it cannot, records why it is skipped. */
    private boolean checkAdoptable(String kind, String name, JsonNode labels) {
        if (!OwnerLabels.hasNoOwner(labels)) {
            skipped.add(kind + " " + name
                    + OwnerLabels.unmanagedReason(labels, context.ownership())
                            .map(reason -> " belongs to another skep topology (" + reason + ")")
                            .orElse(" already belongs to this topology"));
            return false;
        } else if (!ValuePrinter.isIdentifier(name)
                || !ObjectNames.dockerName(Address.of(kind, name)).equals(name)) {
            skipped.add(kind + " " + name + " has a name that is not valid as a block name");
            return false;
        }
        return true;
    }
}
