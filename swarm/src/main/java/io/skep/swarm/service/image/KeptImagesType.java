package io.skep.swarm.service.image;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Capabilities.Diffing;
import io.skep.plans.core.model.Capabilities.OnHosts;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.Step;
import io.skep.plans.rehearsal.CopyContext;
import io.skep.plans.rehearsal.Rehearsable;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.ErrorText;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.build.NodeImagesType;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.service.block.ServiceBlock;
import io.skep.swarm.service.spec.ServiceSchema;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The {@code kept_images} resource type, which lets a task move to another node while the registry is down.
 *
 * <p>If {@code service.web} has {@code keep_image} and may run on {@code host.a}, skep derives {@code kept_images.a}.
 * That resource pulls the service's image on the host, and creates a container from it that never starts. The engine
 * prunes no image that a container refers to, so this container is called the image's {@linkplain ImageKeeper keeper}.
 *
 * <p>Nothing depends on these resources, so neither a silent host nor a failed pull holds back a release.
 */
public final class KeptImagesType implements ResourceType, Diffing, OnHosts, Rehearsable {

    /**
     * Adds the {@code kept_images} resources in place. Removes {@code keep_image} from the services, so that setting it
     * updates no service and repeats no job.
     */
    public static void addTo(SortedMap<Address, Resource> resources) {
        ImagePlacement placement = new ImagePlacement(resources);
        ServiceBlock.take(resources, ServiceSchema.KEEP_IMAGE).forEach((address, keeps) -> {
            if (Values.revealed(keeps).equals(Values.bool(true))) {
                Resource service = Objects.requireNonNull(resources.get(address));
                placement.nodesFor(service).forEach(node -> keepOn(node, service, resources));
            }
        });
    }

    /** Gives stored services the {@code keep_image} back that {@link #addTo} has removed, so that they can stand in for their blocks. */
    public static void restoreKeepImage(SortedMap<Address, Resource> stored) {
        List<Address> kept = stored.values().stream()
                .filter(resource -> resource.address().is(Kinds.KEPT_IMAGES))
                .flatMap(resource ->
                        Values.entriesOf(resource.spec(), KeptImagesSpec.SERVICES).entries().keySet().stream())
                .map(Address::parse)
                .toList();
        for (Address address : kept) {
            stored.computeIfPresent(
                    address,
                    (_, service) -> service.withSpec(service.spec().with(ServiceSchema.KEEP_IMAGE, Values.bool(true))));
        }
    }

    /** Adds a service to the {@code kept_images} resource of a node, and creates that resource if necessary. */
    private static void keepOn(Address node, Resource service, SortedMap<Address, Resource> resources) {
        Address address = node.as(Kinds.KEPT_IMAGES);
        // Do not depend on the node. Its removal would then wait for this resource's, which a lost host cannot carry
        // out.
        SortedSet<Address> dependencies = new TreeSet<>(Set.of(node.host(), node.engine(), Cluster.ADDRESS));
        if (resources.containsKey(node.as(NodeImagesType.KIND))) {
            dependencies.add(node.as(NodeImagesType.KIND));
        }
        Resource kept =
                resources.getOrDefault(address, new Resource(address, Entries.NONE, dependencies, service.location()));

        String key = service.address().toString();
        Entries spec =
                ImagePlacement.withEntry(kept.spec(), KeptImagesSpec.SERVICES, key, Values.text(KeptImagesSpec.KEPT));
        if (!ServiceSpec.of(service.spec()).registryAuth().is(true)) {
            Value registryAuth = service.spec().get(KeptImagesSpec.REGISTRY_AUTH);
            spec = ImagePlacement.withEntry(spec, KeptImagesSpec.REGISTRY_AUTH, key, registryAuth);
        }
        resources.put(address, kept.withSpec(spec));
    }

    @Override
    public String kind() {
        return Kinds.KEPT_IMAGES;
    }

    @Override
    public Heading heading() {
        return new Heading(125, "Kept images", "sets of kept images");
    }

    /** A rehearsal leaves this type out. It simulates no outage of a registry, so the pulls would only cost time. */
    @Override
    public boolean isCopied(CopyContext copy) {
        return false;
    }

    @Override
    public Schema schema() {
        return KeptImagesSpec.SCHEMA;
    }

    @Override
    public List<String> outputNames() {
        return List.of();
    }

    @Override
    public Observed read(ReadContext context, RefreshTarget target) throws InterruptedException {
        Observed engine = context.observed(target.address().engine());
        if (target.stored().isEmpty() || engine instanceof Observed.Absent) {
            return new Observed.Absent();
        } else if (engine instanceof Observed.Unreachable) {
            return engine;
        }
        try {
            EngineReader reader = HostEngines.reader(context, target.address());
            List<String> keepers = ImageKeeper.namesOn(reader);
            Observed observed =
                    Managers.read(context, manager -> readServices(context, target, manager, reader, keepers));

            // Only a manager knows the services' images, but keepers can be removed without one. So report them as they
            // were stored if the swarm is gone, or if no manager answers and they are to be removed anyway.
            boolean swarmIsGone = observed instanceof Observed.Absent;
            boolean isRemovedWithoutManager =
                    !(observed instanceof Observed.Present) && target.desired().isEmpty();
            return swarmIsGone || isRemovedWithoutManager
                    ? new Observed.Present(target.spec(), Entries.NONE)
                    : observed;
        } catch (RemoteException e) {
            return new Observed.Unreachable(ErrorText.of(e));
        }
    }

    /** Reports for each service whether the engine has a keeper for its current image. */
    private static Observed readServices(
            ReadContext context, RefreshTarget target, EngineReader manager, EngineReader engine, List<String> keepers)
            throws RemoteException, InterruptedException {
        KeptImagesSpec spec = KeptImagesSpec.of(target.spec());
        Map<Address, ImageName> images =
                spec.currentImages(manager, context, target.address().node());
        SortedMap<String, String> services = new TreeMap<>();
        for (Address service : spec.addresses()) {
            ImageName image = images.get(service);
            // A service has no image to keep if it does not exist yet, or does not run on this node's platform.
            boolean isKept = image == null
                    || ImageKeeper.of(engine, image)
                            .filter(keeper -> keepers.contains(keeper.name()))
                            .isPresent();
            services.put(service.toString(), isKept ? KeptImagesSpec.KEPT : KeptImagesSpec.NOT_KEPT);
        }
        return new Observed.Present(
                target.spec().with(KeptImagesSpec.SERVICES, Values.textEntries(services)), Entries.NONE);
    }

    /**
     * Reports no drift. An image is usually missing because its service has a new one, and not because someone changed the
     * node. The plan still updates this resource, and {@code status} lists the image as not kept.
     */
    @Override
    public Entries valuesForDrift(Entries observed, Entries storedSpec, Map<Address, Entries> deposed) {
        return storedSpec;
    }

    /**
     * Updates this resource whenever its engine is updated, which may load another image under the same tag or switch to an
     * empty image store. A refresh cannot see that in advance, so the difference names the engine as the cause. The plan
     * shows it as "because its engine changes".
     */
    @Override
    public List<Difference> inducedDifferences(Entries desired, Change dependencyChange) {
        Address dependency = dependencyChange.address();
        return dependency.is(Kinds.ENGINE) && dependencyChange instanceof Change.Update
                ? List.of(new Difference(
                        Kinds.ENGINE,
                        Values.text(dependency.toString()),
                        Values.text(dependency + " (updated)"),
                        /* forcesReplacement= */ false))
                : List.of();
    }

    @Override
    public Coupling coupling(Resource resource, Address dependency) {
        return Coupling.replacedIf(dependency.is(Kinds.HOST) || dependency.is(Kinds.ENGINE));
    }

    @Override
    public List<Step> createSteps(Change.Create create, PlanContext context) {
        return List.of(new KeepImages(create.address(), create.after()));
    }

    @Override
    public List<Step> updateSteps(Change.Update update, PlanContext context) {
        return List.of(new KeepImages(update.address(), update.after()));
    }

    @Override
    public List<Step> deleteSteps(Change.Delete delete, PlanContext context) {
        // An engine that is down must not keep its host from being destroyed.
        return context.observed(delete.address()) instanceof Observed.Present
                ? List.of(new ReleaseImages(delete.address()))
                : List.of();
    }

    @Override
    public Map<String, Class<? extends Step>> stepClasses() {
        return Map.of("KeepImages", KeepImages.class, "ReleaseImages", ReleaseImages.class);
    }

    /** Removes all keepers from a host, after which its images can be pruned. */
    record ReleaseImages(Address address) implements ClusterStep.OnHost, Step.Removal {
        @Override
        public String title() {
            return "Stop keeping images on " + address.label();
        }

        @Override
        public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
            ImageKeeper.removeAllExcept(HostEngines.api(context, address), Set.of());
            return Entries.NONE;
        }
    }
}
