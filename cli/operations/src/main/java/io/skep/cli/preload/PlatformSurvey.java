package io.skep.cli.preload;

import io.skep.plans.apply.PreloadStatus;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.survey.SurveyScope;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.installer.registry.BundledEngine;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.Platform;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.NodeOutputs;
import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.placement.PlatformCheck;
import io.skep.swarm.service.spec.ImagePolicy;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Finds the nodes that cannot run a service's image, whether or not they are eligible for the service.
 *
 * <p>A plan without changes sends no request for this. It reads the archives only if the nodes differ in platform. A
 * registry is asked only when a service may reach a platform that it could not reach before.
 */
final class PlatformSurvey {
    /** The nodes of a topology that cannot run the images of its services. */
    record Mismatches(SortedMap<Address, List<Mismatch>> byService) {}

    /**
     * A node that cannot run a service's image.
     *
     * @param machine the kernel's name for the node's architecture, which constraints use
     * @param supported the platforms of the image that this node would get
     */
    record Mismatch(Address node, String machine, List<Platform> supported) {}

    /** @param member what the managers report, or empty if the node has yet to join */
    private record Node(Address address, String machine, Platform platform, Optional<NodeView> member) {
        Node(Address address, String machine, Optional<NodeView> member) {
            this(address, machine, Platform.parse("linux/" + machine), member);
        }
    }

    private final ReadContext context;
    private final Optional<EngineReader> manager;
    private final List<Node> nodes;
    private final boolean isMixed;
    private final boolean hasJoining;
    private final ArchivePlatforms archives;
    private final Map<List<String>, List<Node>> nodesByArchives = new HashMap<>();
    private boolean loadsArchives;

    private PlatformSurvey(ReadContext context, Optional<EngineReader> manager, List<Node> nodes) {
        this.context = context;
        this.manager = manager;
        this.nodes = nodes;
        this.isMixed = nodes.stream().map(Node::platform).distinct().count() > 1;
        this.hasJoining = nodes.stream().anyMatch(node -> node.member().isEmpty());
        this.archives = new ArchivePlatforms(context.directory());
    }

    static Optional<Mismatches> read(ReadContext context, SurveyScope scope) throws InterruptedException {
        if (!context.declaresAny(Kinds.SERVICE)) {
            return Optional.empty();
        }
        // The refresh has listed the nodes and the services through this reader, which remembers them.
        Optional<EngineReader> manager = Managers.remembered(context).map(Managers.SearchResult.Reached::engine);
        try {
            List<NodeView> members = manager.isPresent() ? manager.get().nodes() : List.of();
            PlatformSurvey survey = new PlatformSurvey(context, manager, nodesOf(context, scope, members));
            survey.groupByArchives(scope);
            return survey.findMismatches(scope);
        } catch (RemoteException _) {
            // The survey of the swarm reports this failure.
            return Optional.empty();
        }
    }

    /** Returns the nodes whose architecture is known. */
    private static List<Node> nodesOf(ReadContext context, SurveyScope scope, List<NodeView> members)
            throws InterruptedException {
        Map<String, NodeView> byId = new HashMap<>();
        members.forEach(member -> byId.put(member.id(), member));
        List<Node> nodes = new ArrayList<>();
        List<Address> joining = new ArrayList<>();
        for (Address address : scope.desired().apply(Kinds.NODE).keySet()) {
            Optional<NodeView> member =
                    NodeOutputs.stored(context, address).nodeId().map(byId::get);
            if (member.isPresent()) {
                nodes.add(new Node(
                        address, member.get().platform().path("Architecture").asString(""), member));
            } else if (context.observed(address) instanceof Observed.Absent
                    && context.reachability(address.host()).isReadable()) {
                joining.add(address);
            }
        }
        nodes.addAll(FanOut.map(
                joining, scope.parallelism(), node -> new Node(node, machineOf(context, node), Optional.empty())));
        nodes.removeIf(node -> !node.platform().isKnown());
        return nodes;
    }

    private static String machineOf(ReadContext context, Address node) throws InterruptedException {
        try {
            CommandResult result = context.connectReadOnly(node.host()).query(Command.readOnly("uname", "-m"));
            return result.isSuccess() ? result.stdout().strip() : "";
        } catch (RemoteException _) {
            // The step that joins the node checks it.
            return "";
        }
    }

    private void groupByArchives(SurveyScope scope) {
        SortedMap<Address, Entries> engines = scope.desired().apply(Kinds.ENGINE);
        Map<Entries, List<String>> bySource = new HashMap<>();
        for (Node node : nodes) {
            Entries engine = engines.getOrDefault(node.address().engine(), Entries.NONE);
            Entries source = Entries.NONE
                    .with(EngineSpec.PRELOAD, engine.get(EngineSpec.PRELOAD))
                    .with(BundledEngine.BUNDLE_KEY, engine.get(BundledEngine.BUNDLE_KEY));
            List<String> files = bySource.computeIfAbsent(
                    source, _ -> preloadOf(BundledEngine.expand(context.directory(), source, Optional.empty())));
            nodesByArchives.computeIfAbsent(files, _ -> new ArrayList<>()).add(node);
            loadsArchives |= !files.isEmpty()
                    && !(context.observed(node.address().engine()) instanceof Observed.Present present
                            && preloadOf(present.values()).containsAll(files));
        }
    }

    private static List<String> preloadOf(Entries engine) {
        return EngineSpec.of(engine).preload().known();
    }

    private Optional<Mismatches> findMismatches(SurveyScope scope) throws RemoteException, InterruptedException {
        if (!isMixed && nodesByArchives.keySet().stream().allMatch(List::isEmpty)) {
            return Optional.empty();
        }
        Map<String, SwarmService> byName = new HashMap<>();
        if (manager.isPresent()) {
            SwarmService.list(manager.get()).forEach(service -> byName.put(service.name(), service));
        }
        SortedMap<Address, List<Mismatch>> found = new TreeMap<>();
        for (Map.Entry<Address, Entries> entry :
                scope.desired().apply(Kinds.SERVICE).entrySet()) {
            ServiceSpec service = ServiceSpec.of(entry.getValue());
            Optional<ImageName> image = service.plainImage().map(ImageName::new).filter(name -> !name.isBuilt());
            if (image.isPresent()) {
                Optional<SwarmService> running = Optional.ofNullable(byName.get(ObjectNames.dockerName(entry.getKey())))
                        .filter(current -> new ImageName(current.image()).isNamed(image.get()));
                List<Mismatch> mismatches = mismatchesOf(service, image.get(), running);
                if (!mismatches.isEmpty()) {
                    found.put(entry.getKey(), mismatches);
                }
            }
        }
        return found.isEmpty() ? Optional.empty() : Optional.of(new Mismatches(found));
    }

    /** @param running the service in the swarm, if it already has this image */
    private List<Mismatch> mismatchesOf(ServiceSpec service, ImageName image, Optional<SwarmService> running)
            throws InterruptedException {
        if (!isMixed && !hasJoining && !loadsArchives && running.isPresent()) {
            return List.of();
        }
        ImageName deployed =
                running.map(SwarmService::image).map(ImageName::new).orElse(image);
        // A service with a digest runs the registry's image, whatever the archives have.
        boolean mayBePreloaded = !service.resolveImage().is(ImagePolicy.ALWAYS)
                && context.preloadStatus(deployed.text()) != PreloadStatus.NOT_PRELOADED;
        return mayBePreloaded ? inArchives(image) : inRegistry(service, deployed, running);
    }

    /** A node that does not preload the image is compared with what the other nodes preload. */
    private List<Mismatch> inArchives(ImageName image) {
        List<Platform> anywhere = nodesByArchives.keySet().stream()
                .flatMap(files -> archives.of(files, image.text()).stream().flatMap(List::stream))
                .map(Platform::toString)
                .distinct()
                .sorted()
                .map(Platform::parse)
                .toList();
        List<Mismatch> mismatches = new ArrayList<>();
        nodesByArchives.forEach((files, group) -> mismatches.addAll(
                mismatches(group, archives.of(files, image.text()).orElse(anywhere))));
        return mismatches;
    }

    /** Resolving an image that changes checks the swarm's members, so only the nodes that join remain for that. */
    private List<Mismatch> inRegistry(ServiceSpec service, ImageName image, Optional<SwarmService> running)
            throws InterruptedException {
        if (!isMixed || manager.isEmpty()) {
            return List.of();
        }
        Placement after = Placement.of(service);
        Placement before = running.filter(_ -> !service.resolveImage().is(ImagePolicy.ALWAYS))
                .map(Placement::of)
                .orElse(after);
        Set<Platform> reached = nodes.stream()
                .filter(node -> node.member()
                        .filter(member -> before.capacityOf(member) > 0)
                        .isPresent())
                .map(Node::platform)
                .collect(Collectors.toSet());
        List<Node> candidates = nodes.stream()
                .filter(node -> !reached.contains(node.platform())
                        && node.member().stream().allMatch(member -> after.capacityOf(member) > 0))
                .toList();
        return candidates.isEmpty()
                ? List.of()
                : mismatches(candidates, PlatformCheck.inRegistry(context, manager.get(), image, service));
    }

    private static List<Mismatch> mismatches(List<Node> nodes, List<Platform> supported) {
        return nodes.stream()
                .filter(node -> node.platform().canRunNoneOf(supported))
                .map(node -> new Mismatch(node.address(), node.machine(), supported))
                .toList();
    }
}
