package io.skep.swarm.service.image;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineError;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.image.ImageKeeper;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.build.ImagePruner.Releases;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.supply.ImageDelivery;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/**
 * The services with {@code keep_image} that may run on a node, as its {@code node_images} resource lists them. It names services
 * instead of images, because only the swarm knows every digest: an apply may resolve a tag, and another tool may own a service's image.
 *
 * @param services {@link #KEPT} or {@link #NOT_KEPT}, by the address of each service
 * @param registryAuth the {@code registry_auth} of the services for which it may be false
 */
public record KeptServices(Map<String, String> services, Entries registryAuth) {

    static final String SERVICES = "services";
    static final String REGISTRY_AUTH = "registry_auth";
    static final String KEPT = "kept";
    private static final String NOT_KEPT = "not kept";

    private static final SpecReader<KeptServices> READER = SpecReader.of(KeptServices.class);

    public static KeptServices of(Entries values) {
        return READER.read(values);
    }

    boolean has(Address service) {
        return services.containsKey(service.toString());
    }

    List<Address> addresses() {
        return services.keySet().stream().map(Address::parse).sorted().toList();
    }

    /** Returns the services whose current image the node lacks, or could lose to a prune. */
    public List<Address> notKept() {
        return addresses().stream()
                .filter(service -> !KEPT.equals(services.get(service.toString())))
                .toList();
    }

    /** Returns for each service whether the node keeps its current image. One that has none to keep counts as kept. */
    Entries observe(ReadContext context, EngineReader manager, Address node)
            throws RemoteException, InterruptedException {
        EngineReader engine = HostEngines.reader(context, node);
        List<ImageKeeper> keepers = ImageKeeper.list(engine, _ -> true);
        SortedMap<String, String> found = new TreeMap<>();
        for (Address address : addresses()) {
            Optional<ImageName> image = imageFor(engine, SwarmService.named(manager, ObjectNames.dockerName(address)));
            boolean isKept = image.isEmpty()
                    || ImageKeeper.of(engine, image.get())
                            .filter(keepers::contains)
                            .isPresent();
            found.put(address.toString(), isKept ? KEPT : NOT_KEPT);
        }
        return Values.textEntries(found);
    }

    /**
     * Brings the current images of some of the services to the node and protects them from pruning. Then releases the images that
     * none of the services has or could be rolled back to.
     *
     * @return why images were not kept; one registry's refusal does not leave the other services without theirs
     */
    List<RemoteException> keep(ApplyContext context, Address node, List<Address> selected)
            throws RemoteException, InterruptedException {
        EngineApi engine = HostEngines.api(context, node);
        // Keepers are listed before services, so that one which another step creates meanwhile is not taken for
        // obsolete. That of a built image goes with its image.
        List<ImageKeeper> existing = ImageKeeper.list(engine, image -> !image.isBuilt());
        Releases releases = services.isEmpty()
                ? Releases.NONE
                : Managers.execute(context, manager -> Releases.read(context, manager));
        Set<String> names = ObjectNames.dockerNames(addresses());
        Set<String> needed = releases.all()
                .filter(service -> names.contains(service.name()))
                .map(SwarmService::image)
                .collect(Collectors.toSet());
        List<ImageKeeper> obsolete = new ArrayList<>(existing);
        obsolete.removeIf(keeper -> needed.contains(keeper.image().text()));
        List<RemoteException> failures = new ArrayList<>();
        for (Address address : selected) {
            Optional<ImageName> image = imageFor(
                    engine,
                    releases.running().stream()
                            .filter(service -> service.name().equals(ObjectNames.dockerName(address)))
                            .findFirst());
            try {
                if (image.isPresent()) {
                    ImageDelivery.to(
                            context,
                            node,
                            image.get(),
                            !registryAuth.get(address.toString()).equals(Values.bool(false)));
                    ImageKeeper keeper = ImageKeeper.protect(context, engine, image.get());
                    existing.stream()
                            .filter(other -> other.image().equals(keeper.image()) && !other.equals(keeper))
                            .forEach(obsolete::add);
                }
            } catch (RemoteException e) {
                if (e.retryable() && !(e instanceof EngineError)) {
                    throw e;
                }
                failures.add(new RemoteException(
                                node.label() + " cannot keep the image of " + address + ": " + FailureMessage.of(e),
                                /* retryable= */ false)
                        .advising(e.nextSteps()));
            }
        }
        ImageKeeper.remove(engine, obsolete);
        return failures;
    }

    /** Returns a service's image, unless the service does not exist or excludes the engine's platform. The node may have yet to join. */
    private static Optional<ImageName> imageFor(EngineReader engine, Optional<SwarmService> service)
            throws RemoteException, InterruptedException {
        List<String> platform = List.of(engine.info().platform().split("/", -1));
        ObjectNode node = EngineJson.object();
        node.withObject("/Description/Platform").put("OS", platform.getFirst()).put("Architecture", platform.getLast());
        return service.filter(found -> Placement.of(found).allowsPlatformOf(new NodeView(node)))
                .map(found -> new ImageName(found.image()));
    }
}
