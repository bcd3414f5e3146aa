package io.skep.swarm.image.build;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Capabilities.OnHosts;
import io.skep.plans.core.model.Capabilities.Pinning;
import io.skep.plans.core.model.Capabilities.Sequencing;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PinnedSpec;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.Effect;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.rehearsal.CopyContext;
import io.skep.plans.rehearsal.Rehearsable;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.PartlyKnown;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Named;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.document.ErrorText;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.Platform;
import io.skep.swarm.image.transfer.EngineImages;
import io.skep.swarm.image.transfer.EngineLocation;
import io.skep.swarm.image.transfer.ImageHolders;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.SwarmTeardown;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The {@code node_images} resource type. {@code node_images.X} is the set of built images that {@code host.X} must have.
 * It has no block: {@code ImagePlacement} derives it. One resource per node lets copies run in parallel, and lets a node
 * wait for its own images only.
 */
public final class NodeImagesType implements ResourceType, Pinning, Sequencing, OnHosts, Rehearsable {
    public static final String KIND = "node_images";
    public static final String IMAGES = "images";
    public static final String ARCHITECTURES = "architectures";

    /** Marks a node whose images were copied at least once. */
    static final Entries OUTPUTS = Entries.NONE.with("copied", Values.bool(true));

    private static final Schema SCHEMA = Schema.of(
            Attribute.optional(
                    IMAGES,
                    new Type.MapOf(new Type.Text(), /* shared= */ false),
                    "The name of each image, by its address."),
            Attribute.optional(
                    ARCHITECTURES,
                    new Type.MapOf(new Type.ListOf(new Type.Text(), /* ordered= */ false), /* shared= */ false),
                    "The architectures to which the services limit an image. Other nodes do not get it."));

    private static final SpecReader<NodeImages> READER = SpecReader.of(NodeImages.class, SCHEMA);

    private final SwarmTeardown teardown;

    public NodeImagesType(SwarmTeardown teardown) {
        this.teardown = teardown;
    }

    /**
     * The spec. Each map's keys are the addresses of images.
     *
     * @param images all images, including those whose names are not known yet
     * @param names the same attribute, read as the images' names as far as they are known
     * @param architectures the architectures to which an image's services are limited; missing or
     *     empty if any will do
     */
    record NodeImages(
            Entries images,
            @Named("images") PartlyKnown<Map<String, String>> names,
            Map<String, List<String>> architectures) {
        static NodeImages of(Entries spec) {
            return READER.read(spec);
        }

        /** Returns whether the services that use an image keep its tasks off nodes of this platform. */
        boolean isKeptOff(String image, Platform node) {
            List<String> allowed = architectures.getOrDefault(image, List.of());
            return !allowed.isEmpty() && !allowed.contains(node.architecture());
        }
    }

    /** Returns the engines of the nodes that have received images. */
    static List<EngineLocation> locations(ReadContext context) {
        return context.findByOutput(KIND, "copied", "true").stream()
                .map(EngineLocation::of)
                .toList();
    }

    /** Returns whether a host may run a service, but lacks its built image because the copy is deferred. */
    public static boolean lacksImageOf(PlanContext context, Address host, Address service, Entries spec) {
        Address images = host.as(KIND);
        Collection<String> copied =
                NodeImages.of(context.storedSpec(images)).names().known().values();
        return context.isDeferred(images)
                && context.dependencies(service).contains(images)
                && ImageType.isUsedBy(spec)
                && ImageType.ServiceImage.of(spec)
                        .image()
                        .known()
                        .filter(copied::contains)
                        .isEmpty();
    }

    /** Returns a host's platform. The host needs no engine yet. */
    static Platform platformOf(ReadContext context, Address host) throws RemoteException, InterruptedException {
        CommandResult result = context.connectReadOnly(host.host()).query(Command.readOnly("uname", "-m"));
        if (!result.isSuccess()) {
            throw new RemoteException(
                    host.label() + ": `uname -m` failed: " + result.stderr().strip(), /* retryable= */ false);
        }
        return Platform.parse("linux/" + result.stdout().strip());
    }

    static String mismatch(String image, Platform built, Address node, Platform actual) {
        return image + " is built for " + built + ", but " + node.label() + " is " + actual + " and may run it";
    }

    static String mismatchHint(Platform built, Platform actual) {
        return "Set platform = \"" + actual + "\" or build_host in the image, or platforms = [\"" + built
                + "\"] in its services. A global service needs " + Platform.constraintFor(List.of(built)) + " instead";
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Heading heading() {
        return new Heading(70, "Images", "sets of node images");
    }

    /**
     * A rehearsal does not copy this resource, because the copied services imply their own node
     * images.
     */
    @Override
    public boolean isCopied(CopyContext copy) {
        return false;
    }

    @Override
    public Schema schema() {
        return SCHEMA;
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
            List<ImageName> present = new EngineImages(HostEngines.reader(context, target.address())).built();
            NodeImages spec = NodeImages.of(target.spec());
            SortedMap<String, String> images = new TreeMap<>();
            for (Map.Entry<String, String> image : spec.names().known().entrySet()) {
                // An image that the node does not need counts as present. Otherwise every plan
                // would copy it again.
                if (present.contains(new ImageName(image.getValue()))
                        || spec.isKeptOff(image.getKey(), platformOf(context, target.address()))) {
                    images.put(image.getKey(), image.getValue());
                }
            }
            return new Observed.Present(target.spec().with(IMAGES, Values.textEntries(images)), OUTPUTS);
        } catch (RemoteException e) {
            return new Observed.Unreachable(ErrorText.of(e));
        }
    }

    /**
     * Refuses an image whose architecture the node cannot run. If the host cannot be queried yet,
     * {@link CopyImages} makes this check during the apply.
     */
    @Override
    public PinnedSpec pin(ReadContext context, Resource desired, RefreshTarget target, Observed observed)
            throws InterruptedException {
        Address address = desired.address();
        if (!context.reachability(address.host()).machineRuns() || observed instanceof Observed.Unreachable) {
            return PinnedSpec.NONE;
        }
        Platform actual;
        try {
            actual = platformOf(context, address);
        } catch (RemoteException e) {
            // CopyImages asks again, and reports the failure if it lasts.
            return PinnedSpec.NONE;
        }
        List<Diagnostic> errors = new ArrayList<>();
        NodeImages spec = NodeImages.of(desired.spec());
        for (String image : spec.images().entries().keySet()) {
            Platform built = PlannedPlatforms.of(context).byImage().get(Address.parse(image));
            if (built != null && !actual.canRun(built) && !spec.isKeptOff(image, actual)) {
                errors.add(Diagnostic.error("Wrong architecture", mismatch(image, built, address, actual) + ".")
                        .withHint(mismatchHint(built, actual) + "."));
            }
        }
        return new PinnedSpec(Entries.NONE, errors);
    }

    /**
     * Returns false: services that depend on a node's images need not be replaced when those images
     * are.
     */
    @Override
    public boolean replacesDependents() {
        return false;
    }

    /**
     * Any dependency's replacement replaces this resource: it depends only on its host, its engine
     * and its images.
     */
    @Override
    public Coupling coupling(Resource resource, Address dependency) {
        return Coupling.REPLACED;
    }

    @Override
    public List<Step> createSteps(Change.Create create, PlanContext context) {
        return List.of(new CopyImages(create.address(), create.after()));
    }

    @Override
    public List<Step> updateSteps(Change.Update update, PlanContext context) {
        return List.of(new CopyImages(update.address(), update.after()));
    }

    @Override
    public List<Step> deleteSteps(Change.Delete delete, PlanContext context) {
        // The images go with the machine. In a destroy, the tasks that use them run until then.
        if (teardown.isDeleted(context, delete.address().host())) {
            return List.of();
        }
        // An engine that is down must not keep its host from being destroyed.
        return context.observed(delete.address()) instanceof Observed.Present
                ? List.of(new RemoveNodeImages(delete.address()))
                : List.of();
    }

    /** A service can run on the other nodes, and a node can change without its images. */
    @Override
    public boolean holdsBack(Change deferred, boolean onSameHost, PlanContext context) {
        return false;
    }

    @Override
    public Map<String, Class<? extends Step>> stepClasses() {
        return Map.of("CopyImages", CopyImages.class, "RemoveNodeImages", RemoveNodeImages.class);
    }

    /**
     * The platform that each image will be built for. Each image resource stores its entry in the
     * refresh cache, and {@code pin} compares that entry with the node's platform.
     */
    record PlannedPlatforms(Map<Address, Platform> byImage) {
        static PlannedPlatforms of(ReadContext context) {
            return context.cache()
                    .computeIfAbsent(PlannedPlatforms.class, () -> new PlannedPlatforms(new ConcurrentHashMap<>()));
        }
    }

    /**
     * Copies the images that a node is missing. The node also gets each earlier build that a
     * service still runs or would roll back to, if some engine still has that build.
     */
    record CopyImages(Address address, Entries spec) implements ClusterStep.OnHost, Step.Interruptible {
        @Override
        public String title() {
            return "Copy images to " + address.label();
        }

        /** The step also removes from the node the older builds that no service needs. */
        @Override
        public List<Effect> effects(PlanContext context) {
            return List.of(new Effect.RemovesObject(address));
        }

        @Override
        public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
            EngineApi engine = HostEngines.api(context, address);
            Platform actual = platformOf(context, address);
            List<ImageName> present = new EngineImages(engine).built();
            NodeImages desired = NodeImages.of(spec);
            for (String key : desired.images().entries().keySet()) {
                ImageOutputs image = ImageOutputs.of(context.outputs(Address.parse(key)));
                ImageName current = image.name()
                        .orElseThrow(
                                () -> new UserError(key + " has not been built. Run `skep apply` without -exclude"));
                if (desired.isKeptOff(key, actual)) {
                    continue;
                } else if (!actual.canRun(image.platform())) {
                    throw new UserError(mismatch(key, image.platform(), address, actual) + ". "
                            + mismatchHint(image.platform(), actual));
                }
                ImagePruner.Retained retained = image.previous().isPresent()
                        ? ImagePruner.retained(context, image)
                        : new ImagePruner.Retained(Set.of(current), false);
                for (ImageName name : retained.names()) {
                    if (!present.contains(name)
                            || (name.equals(current) && !ImageHolders.isUsable(engine, name, image.platform()))) {
                        ImageSearch search = ImageSearch.run(context, name, image);
                        // The current build must be found. An earlier build that no engine has is
                        // skipped.
                        if (name.equals(current) || search.source().isPresent()) {
                            search.require(name).copyTo(context, engine);
                        }
                    }
                }
                new ImagePruner(context, engine).prune(current.repository(), retained);
            }
            return OUTPUTS;
        }
    }

    /** Removes the topology's built images from a host that no longer runs any of them. */
    record RemoveNodeImages(Address address) implements ClusterStep.OnHost, Step.Removal {
        @Override
        public String title() {
            return "Remove images from " + address.label();
        }

        @Override
        public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
            new ImagePruner(context, HostEngines.api(context, address))
                    .removeAll(ImageSpec.namespace(context.ownership()));
            return Entries.NONE;
        }
    }
}
