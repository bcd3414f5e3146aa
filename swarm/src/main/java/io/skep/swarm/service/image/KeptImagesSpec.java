package io.skep.swarm.service.image;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.manager.NodeOutputs;
import io.skep.swarm.service.placement.Placement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The spec, or the observed values, of a {@code kept_images} resource. It names services instead of images, because only
 * the swarm knows every digest: an apply may resolve a tag, and another tool may own a service's image.
 *
 * @param services {@link #KEPT} or {@link #NOT_KEPT}, by the address of each service
 * @param registryAuth the {@code registry_auth} of the services for which it may be false
 */
public record KeptImagesSpec(Map<String, String> services, Entries registryAuth) {
    static final String SERVICES = "services";
    static final String REGISTRY_AUTH = "registry_auth";
    static final String KEPT = "kept";
    static final String NOT_KEPT = "not kept";

    static final Schema SCHEMA = Schema.of(
            Attribute.optional(
                    SERVICES,
                    new Type.MapOf(new Type.Text(), /* shared= */ false),
                    "Whether the node keeps the current image of each service."),
            Attribute.optional(
                    REGISTRY_AUTH,
                    new Type.MapOf(new Type.Bool(), /* shared= */ false),
                    "Whether a service's image is pulled with credentials. By default, it is."));

    private static final SpecReader<KeptImagesSpec> READER = SpecReader.of(KeptImagesSpec.class, SCHEMA);

    public static KeptImagesSpec of(Entries values) {
        return READER.read(values);
    }

    List<Address> addresses() {
        return services.keySet().stream().map(Address::parse).sorted().toList();
    }

    /** Returns the services whose current image the node lacks, or could lose to a prune. */
    public List<Address> notKept() {
        return addresses().stream().filter(service -> !keeps(service)).toList();
    }

    boolean keeps(Address service) {
        return KEPT.equals(services.get(service.toString()));
    }

    boolean usesCredentials(Address service) {
        return !registryAuth.get(service.toString()).equals(Values.bool(false));
    }

    /** Returns the image that each service has now, unless the service does not exist or excludes the node's platform. */
    SortedMap<Address, ImageName> currentImages(EngineReader manager, ReadContext context, Address node)
            throws RemoteException, InterruptedException {
        Optional<String> nodeId = NodeOutputs.of(context.outputs(node)).nodeId();
        Optional<NodeView> member = nodeId.isPresent() ? manager.findNode(nodeId.get()) : Optional.empty();
        SortedMap<Address, ImageName> images = new TreeMap<>();
        for (Address address : addresses()) {
            SwarmService.named(manager, ObjectNames.dockerName(address))
                    .filter(service -> member.stream().allMatch(Placement.of(service)::allowsPlatformOf))
                    .ifPresent(service -> images.put(address, new ImageName(service.image())));
        }
        return images;
    }
}
