package io.skep.swarm.service.image;

import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.image.Platform;
import io.skep.swarm.image.build.ImageSchema;
import io.skep.swarm.image.build.ImageType;
import io.skep.swarm.image.build.NodeBuilds;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.service.block.ServiceBlock;
import io.skep.swarm.service.placement.Constraint;
import io.skep.swarm.service.placement.NodeAttributes;
import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.spec.ServiceSchema;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Decides from the topology alone which nodes may run each built image. A node goes without an image only if the
 * topology proves that the constraints of every service that uses the image exclude the node.
 */
public final class ImagePlacement {
    private final SortedMap<Address, Resource> resources;
    private final List<Address> nodes;
    private final Map<Address, NodeView> documents = new HashMap<>();
    private final Map<Address, Placement> placements = new HashMap<>();

    public ImagePlacement(SortedMap<Address, Resource> resources) {
        this.resources = resources;
        this.nodes = ofKind(Kinds.NODE).stream().map(Resource::address).toList();
    }

    /**
     * Adds the {@code node_images} resources in place, and makes nodes and services depend on those with built images. Removes {@code keep_image} from the
     * services, so that setting it updates no service and repeats no job.
     */
    public static void applyTo(SortedMap<Address, Resource> resources) {
        ImagePlacement placement = new ImagePlacement(resources);
        if (!Address.ofKind(resources, ImageType.KIND).isEmpty()) {
            placement.placeAll();
        }
        ServiceBlock.take(resources, ServiceSchema.KEEP_IMAGE).forEach((address, keeps) -> {
            if (Values.revealed(keeps).equals(Values.bool(true))) {
                Resource service = Objects.requireNonNull(resources.get(address));
                placement.nodesFor(service).forEach(node -> placement.keep(service, node));
            }
        });
    }

    /** Gives stored services the {@code keep_image} back that {@link #applyTo} has removed, so that they can stand in for their blocks. */
    public static void restoreKeepImage(SortedMap<Address, Resource> stored) {
        List<Address> kept = Address.ofKind(stored, Kinds.NODE_IMAGES).values().stream()
                .flatMap(resource -> KeptServices.of(resource.spec()).addresses().stream())
                .toList();
        for (Address address : kept) {
            stored.computeIfPresent(
                    address,
                    (_, service) -> service.withSpec(service.spec().with(ServiceSchema.KEEP_IMAGE, Values.bool(true))));
        }
    }

    /** Adds a service to a node's resource. That depends on the swarm, which knows the image, but not on the node or the service. */
    private void keep(Resource service, Address node) {
        Resource holder = imagesOn(node, service);
        String key = service.address().toString();
        Entries spec = withEntry(holder.spec(), KeptServices.SERVICES, key, Values.text(KeptServices.KEPT));
        if (!ServiceSpec.of(service.spec()).registryAuth().is(true)) {
            spec = withEntry(
                    spec, KeptServices.REGISTRY_AUTH, key, service.spec().get(KeptServices.REGISTRY_AUTH));
        }
        resources.put(holder.address(), holder.withSpec(spec).dependingOn(Cluster.ADDRESS));
    }

    private Resource imagesOn(Address node, Resource cause) {
        Address address = node.as(Kinds.NODE_IMAGES);
        return resources.getOrDefault(
                address,
                new Resource(
                        address, Entries.NONE, new TreeSet<>(Set.of(node.host(), node.engine())), cause.location()));
    }

    /** Returns the nodes that may run a service. */
    public List<Address> nodesFor(Resource service) {
        return nodes.stream().filter(node -> mayRun(node, service)).toList();
    }

    private void placeAll() {
        List<Resource> hosts = ofKind(Kinds.HOST);
        boolean simulated = !hosts.isEmpty()
                && hosts.stream()
                        .allMatch(host -> HostOutputs.of(host.spec()).driver().equals(Optional.of("simulated")));
        Map<Address, List<Resource>> usersByImage = new HashMap<>();
        for (Resource service : ofKind(Kinds.SERVICE)) {
            imagesOf(service)
                    .forEach(image -> usersByImage
                            .computeIfAbsent(image, _ -> new ArrayList<>())
                            .add(service));
        }
        for (Resource image : ofKind(ImageType.KIND)) {
            if (simulated) {
                resources.put(
                        image.address(), image.withSpec(image.spec().with(ImageSchema.SIMULATED, Values.bool(true))));
            }
            List<Resource> users = usersByImage.getOrDefault(image.address(), List.of());
            for (Address node : nodes) {
                List<Resource> allowed =
                        users.stream().filter(service -> mayRun(node, service)).toList();
                if (users.isEmpty() || !allowed.isEmpty()) {
                    place(image, node, allowed);
                }
            }
        }
    }

    /** A service that comes from the state has its image's name in place of the reference, and keeps the dependency. */
    private static List<Address> imagesOf(Resource service) {
        List<Address> referenced = ImageType.referencedBy(service.spec());
        return referenced.isEmpty() && ImageType.isUsedBy(service.spec())
                ? service.dependencies().stream()
                        .filter(dependency -> dependency.is(ImageType.KIND))
                        .toList()
                : referenced;
    }

    /**
     * Adds an image to a node's {@code node_images} resource.
     *
     * @param services the services that use the image and may run on the node; empty if no service
     *     uses the image
     */
    private void place(Resource image, Address node, List<Resource> services) {
        Resource holder = imagesOn(node, image);
        Address address = holder.address();
        String key = image.address().toString();
        Entries spec = withEntry(holder.spec(), NodeBuilds.IMAGES, key, ImageType.nameOf(image.address()));
        List<List<String>> limits = services.stream().map(this::architectures).toList();
        if (!limits.isEmpty() && limits.stream().noneMatch(List::isEmpty)) {
            List<String> allowed =
                    limits.stream().flatMap(List::stream).distinct().sorted().toList();
            spec = withEntry(spec, NodeBuilds.ARCHITECTURES, key, Values.texts(allowed));
        }
        resources.put(address, holder.withSpec(spec));
        addDependency(address, image.address());
        addDependency(node, address);
        services.forEach(service -> addDependency(service.address(), address));
    }

    /** Returns a spec with one more entry in an attribute that is a map. */
    private static Entries withEntry(Entries spec, String attribute, String key, Value value) {
        return spec.with(attribute, Values.entriesOf(spec, attribute).with(key, value));
    }

    private void addDependency(Address dependent, Address dependency) {
        resources.computeIfPresent(dependent, (_, resource) -> resource.dependingOn(dependency));
    }

    /** Returns the architectures to which a service is limited, or none if it may run on any. */
    private List<String> architectures(Resource service) {
        return Stream.concat(
                        ServiceSpec.of(service.spec()).platforms().known().stream(),
                        constraints(service)
                                .filter(constraint -> constraint.mustEqual()
                                        && constraint.key().equalsIgnoreCase("node.platform.arch"))
                                .map(constraint -> "linux/" + constraint.expected()))
                .map(platform -> Platform.parse(platform).architecture())
                .toList();
    }

    private Stream<Constraint> constraints(Resource service) {
        return placements.computeIfAbsent(service.address(), _ -> Placement.of(service.spec())).constraints().stream();
    }

    private boolean mayRun(Address node, Resource service) {
        return constraints(service).noneMatch(constraint -> excludes(constraint, node));
    }

    private boolean excludes(Constraint constraint, Address node) {
        // An == constraint excludes the node only if some declared node is certain to match it. If
        // none is, the label or host name must come from outside the topology, so any node may have
        // it.
        return !constraint.mayMatch(document(node))
                && (!constraint.mustEqual()
                        || nodes.stream().map(this::document).anyMatch(constraint::mustMatch));
    }

    private NodeView document(Address node) {
        return documents.computeIfAbsent(node, _ -> NodeAttributes.declared(resources, node));
    }

    private List<Resource> ofKind(String kind) {
        return List.copyOf(Address.ofKind(resources, kind).values());
    }
}
