package io.skep.swarm.service;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.model.Capabilities.Diffing;
import io.skep.plans.core.model.Capabilities.Importing;
import io.skep.plans.core.model.Capabilities.Listing;
import io.skep.plans.core.model.Capabilities.Naming;
import io.skep.plans.core.model.Capabilities.Pinning;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.OwnedResource;
import io.skep.plans.core.model.PinnedSpec;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.Step;
import io.skep.plans.rehearsal.CopyContext;
import io.skep.plans.rehearsal.Rehearsable;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.build.ImageType;
import io.skep.swarm.build.NodeImagesType;
import io.skep.swarm.build.PruneImages;
import io.skep.swarm.document.ClusterBlock;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.manager.AdoptionCheck;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.OwnedObjects;
import io.skep.swarm.network.Networks;
import io.skep.swarm.service.rollout.ConvergeService;
import io.skep.swarm.service.spec.FileMapper;
import io.skep.swarm.service.spec.JobRun;
import io.skep.swarm.service.spec.NetworkMapper;
import io.skep.swarm.service.spec.RemovedFields;
import io.skep.swarm.service.spec.ServiceDocument;
import io.skep.swarm.service.spec.ServiceReferences;
import io.skep.swarm.service.spec.ServiceSchema;
import io.skep.swarm.service.spec.Services;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import tools.jackson.databind.node.ObjectNode;

/** The resource type {@code service}: a set of tasks that the swarm keeps running. */
public final class ServiceType implements ResourceType, Pinning, Listing, Importing, Diffing, Naming, Rehearsable {

    /** The name of the output that holds the service ID. */
    static final String ID = "service_id";

    /** The observed value that only a failed job has. */
    private static final String LAST_RUN = "last_run";

    /** Returns the block type for {@code service "name" { ... }}. */
    public static BlockType block() {
        return new ClusterBlock(
                new ServiceType(), ServiceType::references, ServiceValidator::validate, ServiceDocument::normalize);
    }

    /** Returns the networks that a spec refers to. */
    public static List<Address> networks(Entries spec) {
        return NetworkMapper.dependencies(spec);
    }

    private static Collection<Address> references(Entries body) {
        SortedSet<Address> dependencies = FileMapper.dependencies(body);
        dependencies.addAll(NetworkMapper.dependencies(body));
        return dependencies;
    }

    @Override
    public String kind() {
        return "service";
    }

    @Override
    public Heading heading() {
        return new Heading(120, "Services");
    }

    @Override
    public Entries forCopy(Entries spec, CopyContext copy) {
        return new ServiceCopy(copy).adapt(spec);
    }

    @Override
    public List<Resource> standIns(Entries spec) {
        return ServiceCopy.standIns(spec);
    }

    @Override
    public Schema schema() {
        return ServiceSchema.SCHEMA;
    }

    @Override
    public List<String> outputNames() {
        return List.of(ID, "name");
    }

    @Override
    public Observed read(ReadContext context, RefreshTarget target) throws InterruptedException {
        return Managers.read(context, manager -> read(manager, context, target));
    }

    /** Returns whether this state manages a service, either by its ownership labels or because it was imported. */
    public static boolean isManaged(ReadContext context, ObjectNode service) {
        return OwnerLabels.isManaged(
                service.path("Spec").path("Labels"),
                context,
                "service",
                ID,
                service.path("ID").asString(""));
    }

    private static Observed read(EngineReader manager, ReadContext context, RefreshTarget target)
            throws RemoteException, InterruptedException {
        String name = ObjectNames.dockerName(target.address());
        Optional<ObjectNode> service = Services.find(manager, name);
        if (service.isEmpty()) {
            return new Observed.Absent();
        }
        Optional<String> unmanagedReason = OwnerLabels.unmanagedReason(
                service.get().path("Spec").path("Labels"),
                context.ownership(),
                target.outputs(),
                ID,
                service.get().path("ID").asString(""));
        if (unmanagedReason.isPresent()) {
            return new Observed.Foreign("service " + name + " already exists, and " + unmanagedReason.get());
        }
        Entries values = ServiceDocument.read(
                service.get(),
                target.spec(),
                Networks.referencesById(
                        manager, context, NetworkMapper.references(target.spec()), NetworkMapper.ids(service.get())),
                ServiceReferences.contentReferencesById(context, target.spec()));
        // A job that failed under another tool is not run by surprise.
        boolean failed = target.outputs().get(OwnerLabels.IMPORTED) instanceof Value.Nothing
                && JobRun.isFailedJob(manager, service.get());
        return new Observed.Present(
                failed ? values.with(LAST_RUN, Values.text("failed")) : values,
                OwnerLabels.keepImportedFlag(
                        target.outputs(), outputs(service.get().path("ID").asString(""), name)));
    }

    @Override
    public List<Difference> reviseDifferences(List<Difference> differences, Entries observed) {
        List<Difference> revised = new ArrayList<>(differences);
        if (observed.get(LAST_RUN) instanceof Value.Text result) {
            revised.add(new Difference(LAST_RUN, result, Values.text("complete"), false));
        }
        return revised;
    }

    @Override
    public PinnedSpec pin(ReadContext context, Resource desired, RefreshTarget target, Observed observed)
            throws InterruptedException {
        return new ImagePinner(context, desired, target).pin(observed);
    }

    static Entries outputs(String id, String name) {
        return Entries.NONE.with(ID, Values.text(id)).with("name", Values.text(name));
    }

    /**
     * Returns a difference if a secret, config or network that the service uses is recreated, because the service must
     * switch to the new object.
     */
    @Override
    public List<Difference> inducedDifferences(Entries desired, Change dependencyChange) {
        String kind = dependencyChange.address().kind();
        boolean isNetwork = kind.equals("network");
        boolean recreated = dependencyChange instanceof Change.Create
                || (dependencyChange instanceof Change.Replace replace
                        && (replace.createBeforeDestroy() || !isNetwork));
        return recreated && references(desired).contains(dependencyChange.address())
                ? List.of(new Difference(
                        isNetwork ? "networks" : kind,
                        Values.text(dependencyChange.address().toString()),
                        Values.text(dependencyChange.address() + " (recreated)"),
                        false))
                : List.of();
    }

    @Override
    public Optional<Observed> readForImport(ReadContext context, RefreshTarget target, String id)
            throws InterruptedException {
        return Optional.of(AdoptionCheck.readForImport(
                this,
                context,
                target,
                id,
                ID,
                (manager, name) -> Services.find(manager, name)
                        .map(service -> service.path("ID").asString(""))));
    }

    @Override
    public Optional<String> moveRestriction(Address from, Address to, Entries spec) {
        return AdoptionCheck.moveRefusal(from, to);
    }

    @Override
    public List<OwnedResource> listOwned(ReadContext context) throws RemoteException, InterruptedException {
        return OwnedObjects.list(
                context,
                ApiPath.to("/services"),
                service -> OwnerLabels.toOwnedResource(
                        service.path("Spec").path("Labels"),
                        context.ownership(),
                        kind(),
                        outputs(
                                service.path("ID").asString(""),
                                service.path("Spec").path("Name").asString(""))));
    }

    @Override
    public Coupling coupling(Resource resource, Address dependency) {
        Entries spec = resource.spec();
        return switch (dependency.kind()) {
            case "swarm" -> Coupling.REPLACED;
            case NodeImagesType.KIND -> Coupling.SURVIVES;
            case ImageType.KIND -> Coupling.replacedIf(spec.get("image").equals(ImageType.nameOf(dependency)));
            case "volume" ->
                Coupling.replacedIf(Values.itemsOf(spec, "mount").stream()
                        .anyMatch(mount -> mount instanceof Entries entries
                                && entries.get("type").equals(Values.text("cluster"))));
            default -> Coupling.replacedIf(references(spec).contains(dependency));
        };
    }

    @Override
    public List<Step> createSteps(Change.Create create, PlanContext context) {
        return List.of(
                new CreateService(create.address(), create.after()),
                new ConvergeService(create.address(), create.after()));
    }

    @Override
    public List<Step> updateSteps(Change.Update update, PlanContext context) {
        Address address = update.address();
        Entries after = update.after();
        List<Step> steps = new ArrayList<>(List.of(
                new UpdateService(address, after, RemovedFields.of(update.differences())),
                new ConvergeService(address, after)));
        if (ImageType.isUsedBy(after)) {
            steps.add(new PruneImages(address, Entries.NONE.with("image", after.get("image"))));
        }
        return steps;
    }

    @Override
    public List<Step> deleteSteps(Change.Delete delete, PlanContext context) {
        return List.of(new RemoveService(delete.address()));
    }

    @Override
    public Map<String, Class<? extends Step>> stepClasses() {
        return Map.of(
                "CreateService",
                CreateService.class,
                "UpdateService",
                UpdateService.class,
                "ConvergeService",
                ConvergeService.class,
                "RespreadService",
                RespreadService.class,
                "PruneImages",
                PruneImages.class,
                "RemoveService",
                RemoveService.class);
    }
}
