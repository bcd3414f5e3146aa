package io.skep.swarm.service.image;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Capabilities.Diffing;
import io.skep.plans.core.model.Capabilities.OnHosts;
import io.skep.plans.core.model.Capabilities.Pinning;
import io.skep.plans.core.model.Capabilities.Sequencing;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.InducedBy;
import io.skep.plans.core.model.PinnedSpec;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.rehearsal.CopyContext;
import io.skep.plans.rehearsal.Rehearsable;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.RegistryAuth;
import io.skep.swarm.image.ImageKeeper;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.build.NodeBuilds;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.SwarmTeardown;
import io.skep.swarm.service.supply.ImageSource;
import io.skep.swarm.warning.ServiceWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The {@code node_images} resource type. {@code node_images.X} is the set of images that {@code host.X} must have at all times:
 * those that skep {@linkplain NodeBuilds builds}, and those of the {@linkplain KeptServices services with keep_image}. It has no block:
 * {@link ImagePlacement} derives it. One resource per node lets copies run in parallel, and lets a node wait for its own images only.
 */
public final class NodeImagesType implements ResourceType, Pinning, Diffing, Sequencing, OnHosts, Rehearsable {

    private static final Schema SCHEMA = Schema.of(
            mapOf(NodeBuilds.IMAGES, new Type.Text(), "The name of each built image, by its address."),
            mapOf(
                    NodeBuilds.ARCHITECTURES,
                    new Type.ListOf(new Type.Text(), /* ordered= */ false),
                    "The architectures to which the services limit an image. Other nodes do not get it."),
            mapOf(KeptServices.SERVICES, new Type.Text(), "Whether the node keeps the current image of each service."),
            mapOf(
                    KeptServices.REGISTRY_AUTH,
                    new Type.Bool(),
                    "Whether a service's image is pulled with credentials. By default, it is."));

    private final SwarmTeardown teardown;

    public NodeImagesType(SwarmTeardown teardown) {
        this.teardown = teardown;
    }

    private static Attribute mapOf(String name, Type values, String description) {
        return Attribute.optional(name, new Type.MapOf(values, /* shared= */ false), description);
    }

    @Override
    public String kind() {
        return Kinds.NODE_IMAGES;
    }

    @Override
    public Heading heading() {
        return new Heading(70, "Images", "sets of node images");
    }

    /** A rehearsal does not copy this resource, because the copied services imply their own node images. */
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
        Address address = target.address();
        Observed engine = context.observed(address.engine());
        if (target.stored().isEmpty() || engine instanceof Observed.Absent) {
            return new Observed.Absent();
        } else if (engine instanceof Observed.Unreachable) {
            return engine;
        }
        try {
            NodeBuilds builds = NodeBuilds.of(target.spec());
            Entries values = target.spec().with(KeptServices.SERVICES, observeKept(context, target));
            return builds.isEmpty()
                    ? new Observed.Present(values, target.outputs())
                    : new Observed.Present(
                            values.with(NodeBuilds.IMAGES, builds.presentOn(context, address)), NodeBuilds.OUTPUTS);
        } catch (RemoteException e) {
            return new Observed.Unreachable(FailureMessage.of(e));
        }
    }

    /** Only a manager knows the services' images. Without one, the state stands in. */
    private static Value observeKept(ReadContext context, RefreshTarget target)
            throws RemoteException, InterruptedException {
        KeptServices kept = KeptServices.of(target.spec());
        if (kept.services().isEmpty()
                || !(Managers.findForRefresh(context) instanceof Managers.SearchResult.Reached manager)) {
            return target.spec().get(KeptServices.SERVICES);
        }
        return kept.observe(context, manager.engine(), target.address());
    }

    /** An image is usually not kept because its service has a new one, which is no drift. {@code status} lists it all the same. */
    @Override
    public Entries valuesForDrift(Entries observed, Entries storedSpec, Map<Address, Entries> deposed) {
        return observed.with(KeptServices.SERVICES, storedSpec.get(KeptServices.SERVICES));
    }

    /** An update of the engine may load another image under a kept tag, or switch to an empty image store. No refresh can see that. */
    @Override
    public List<Difference> inducedDifferences(Entries desired, Change dependencyChange) {
        Address dependency = dependencyChange.address();
        return dependency.is(Kinds.ENGINE)
                        && dependencyChange instanceof Change.Update
                        && !KeptServices.of(desired).services().isEmpty()
                ? List.of(new InducedBy(dependency.toString(), InducedBy.Event.UPDATED).at(Kinds.ENGINE))
                : List.of();
    }

    /** Refuses a built image whose architecture the node cannot run. If the host cannot be asked yet, the step makes this check. */
    @Override
    public PinnedSpec pin(ReadContext context, Resource desired, RefreshTarget target, Observed observed)
            throws InterruptedException {
        NodeBuilds builds = NodeBuilds.of(desired.spec());
        if (builds.isEmpty()
                || !context.reachability(desired.address().host()).machineRuns()
                || observed instanceof Observed.Unreachable) {
            return PinnedSpec.NONE;
        }
        try {
            return new PinnedSpec(Entries.NONE, builds.checkArchitectures(context, desired.address()));
        } catch (RemoteException _) {
            // The step asks again, and reports the failure if it lasts.
            return PinnedSpec.NONE;
        }
    }

    /** Returns false: services that depend on a node's images need not be replaced when those images are. */
    @Override
    public boolean replacesDependents() {
        return false;
    }

    @Override
    public Coupling coupling(Resource resource, Address dependency) {
        return Coupling.replacedIf(!dependency.is(Kinds.SWARM));
    }

    @Override
    public List<Step> createSteps(Change.Create create, PlanContext context) {
        return List.of(SupplyNode.of(create.address(), create.after(), context));
    }

    @Override
    public List<Step> updateSteps(Change.Update update, PlanContext context) {
        List<Step> steps = new ArrayList<>(List.of(SupplyNode.of(update.address(), update.after(), context)));
        steps.addAll(RenewLogins.plan(update.address(), context));
        return steps;
    }

    @Override
    public List<Step> deleteSteps(Change.Delete delete, PlanContext context) {
        // The images go with the machine. And an engine that is down must not keep its host from being destroyed.
        return teardown.isDeleted(context, delete.address().host())
                        || !(context.observed(delete.address()) instanceof Observed.Present)
                ? List.of()
                : List.of(new RemoveNodeImages(delete.address()));
    }

    /** A service can run on the other nodes, and a node can change without its images. */
    @Override
    public boolean holdsBack(Change deferred, boolean onSameHost, PlanContext context) {
        return false;
    }

    @Override
    public Map<String, Class<? extends Step>> stepClasses() {
        return Map.of(
                "CopyImages",
                SupplyNode.class,
                "PruneImages",
                SettleImages.class,
                "RenewLogins",
                RenewLogins.class,
                "RemoveNodeImages",
                RemoveNodeImages.class);
    }

    /** Gives a node the images that it lacks, and removes or releases those that no service needs any longer. */
    record SupplyNode(Address address, Entries spec) implements ClusterStep.OnHost, Step.Interruptible, Step.Removal {

        /** In the step's spec, lists the services that keep their new images themselves, and whose old ones may be gone. */
        private static final String RELEASED = "released";

        static SupplyNode of(Address address, Entries spec, PlanContext context) {
            List<String> released = KeptServices.of(spec).addresses().stream()
                    .filter(service -> SettleImages.follows(context.change(service)))
                    .map(Address::toString)
                    .toList();
            return new SupplyNode(address, released.isEmpty() ? spec : spec.with(RELEASED, Values.texts(released)));
        }

        @Override
        public String title() {
            return "Copy images to " + address.label();
        }

        @Override
        public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
            NodeBuilds builds = NodeBuilds.of(spec);
            if (!builds.isEmpty()) {
                NodeBuilds.Needs needs = builds.prune(context, address);
                for (ImageName image : needs.missing()) {
                    new ImageSource.FromBuild(image).supply(context, address, RegistryAuth.NONE);
                }
                for (ImageName image : needs.inUse()) {
                    ImageKeeper.protect(context, HostEngines.api(context, address), image);
                }
            }
            for (RemoteException failure : keep(context)) {
                // With built images, the node and its services wait for this step, and a registry must not hold them
                // back.
                if (builds.isEmpty()) {
                    throw failure;
                }
                context.warnNow(ServiceWarnings.IMAGE_NOT_RESOLVED, FailureMessage.of(failure));
            }
            return builds.isEmpty() ? Entries.NONE : NodeBuilds.OUTPUTS;
        }

        private List<RemoteException> keep(ApplyContext context) throws RemoteException, InterruptedException {
            KeptServices kept = KeptServices.of(context.resolve(spec));
            if (!kept.services().isEmpty() && Managers.hasNoSwarm(context)) {
                return List.of();
            }
            List<String> released = Values.textsOf(spec, RELEASED);
            return kept.keep(
                    context,
                    address,
                    kept.addresses().stream()
                            .filter(service -> !released.contains(service.toString()))
                            .toList());
        }
    }

    /** Removes the built images from a host that no longer runs any of them, and lets the kept ones be pruned. */
    record RemoveNodeImages(Address address) implements ClusterStep.OnHost, Step.Removal {

        @Override
        public String title() {
            return "Remove images from " + address.label();
        }

        @Override
        public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
            EngineApi engine = HostEngines.api(context, address);
            ImageKeeper.remove(engine, ImageKeeper.list(engine, _ -> true));
            NodeBuilds.removeFrom(context, address);
            return Entries.NONE;
        }
    }
}
