package io.skep.swarm.secret;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.model.Capabilities.Importing;
import io.skep.plans.core.model.Capabilities.Listing;
import io.skep.plans.core.model.Capabilities.Naming;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.OwnedResource;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.Step;
import io.skep.plans.rehearsal.Rehearsable;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.ClusterBlock;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.manager.AdoptionCheck;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.OwnedObjects;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import tools.jackson.databind.node.ObjectNode;

/**
 * The {@code secret} and {@code config} resource types. Their content is immutable in a swarm, so a change creates a
 * new object under a new name, updates the services that use it, and then removes the old object.
 */
public record ContentType(ContentKind contentKind) implements ResourceType, Listing, Importing, Naming, Rehearsable {

    /** Returns the block type for {@code secret "name" { ... }} or {@code config "name" { ... }}. */
    public static BlockType block(ContentKind contentKind) {
        return new ClusterBlock(
                new ContentType(contentKind),
                _ -> List.of(),
                new ContentValidator(contentKind),
                UnaryOperator.identity());
    }

    @Override
    public String kind() {
        return contentKind.keyword();
    }

    @Override
    public Heading heading() {
        return new Heading(100, "Secrets and configs");
    }

    @Override
    public Schema schema() {
        return ContentSchema.of(contentKind);
    }

    @Override
    public List<String> outputNames() {
        return List.of(ContentKind.ID, "name");
    }

    @Override
    public Observed read(ReadContext context, RefreshTarget target) throws InterruptedException {
        return Managers.read(context, manager -> read(manager, context, target));
    }

    /**
     * Finds the object by the name in the state, whose content may differ from the desired one. Without a stored name,
     * uses the name that the desired content would have.
     */
    private Observed read(EngineReader manager, ReadContext context, RefreshTarget target)
            throws RemoteException, InterruptedException {
        Address address = target.address();
        String lineage = context.ownership().lineage();
        Optional<String> storedName = Values.textOf(target.outputs(), "name");
        Optional<String> name = storedName.isPresent() || !ContentName.isKnown(target.spec())
                ? storedName
                : Optional.of(ContentName.of(address, target.spec(), lineage));
        Optional<ObjectNode> existing =
                name.isEmpty() ? Optional.empty() : Contents.findByName(manager, contentKind, name.get());
        if (existing.isEmpty()) {
            return new Observed.Absent();
        }
        Optional<String> foreignReason = Contents.foreignReason(existing.get(), context, target.outputs());
        return foreignReason.isPresent()
                ? new Observed.Foreign(kind() + " " + name.get() + " already exists: " + foreignReason.get())
                : new Observed.Present(
                        observedValues(target, existing.get(), lineage),
                        OwnerLabels.keepImportedFlag(target.outputs(), Contents.outputs(existing.get())));
    }

    /**
     * Adopts an object with any name; the state identifies it from then on. A config's content is read from the engine,
     * while a secret's is assumed to match the configuration.
     */
    @Override
    public Optional<Observed> readForImport(ReadContext context, RefreshTarget target, String id)
            throws InterruptedException {
        return Optional.of(Managers.read(context, manager -> {
            Optional<ObjectNode> existing = Contents.findByNameOrId(manager, contentKind, id);
            if (existing.isEmpty()) {
                return new Observed.Absent();
            }
            Optional<String> foreignReason =
                    OwnerLabels.unmanagedReason(Contents.labels(existing.get()), context.ownership());
            Entries outputs = Contents.outputs(existing.get()).with(OwnerLabels.IMPORTED, Values.bool(true));
            RefreshTarget adoptedTarget =
                    new RefreshTarget(target.address(), target.desired(), Optional.empty(), outputs);
            return foreignReason
                    .filter(_ -> !OwnerLabels.hasNoOwner(Contents.labels(existing.get())))
                    .<Observed>map(Observed.Foreign::new)
                    .orElseGet(() -> new Observed.Present(
                            ContentDocument.withContent(
                                    existing.get(),
                                    observedValues(
                                            adoptedTarget,
                                            existing.get(),
                                            context.ownership().lineage())),
                            outputs));
        }));
    }

    /**
     * Returns the observed values. The content is taken from the spec, because it is immutable and the engine does not
     * return a secret's data.
     */
    private static Entries observedValues(RefreshTarget target, ObjectNode object, String lineage) {
        Entries content = target.desired()
                .filter(desired ->
                        ContentName.isKnown(desired) && ContentName.hasSameContent(desired, target.spec(), lineage))
                .orElse(target.spec());
        return content.with("labels", OwnerLabels.userLabels(Contents.labels(object)));
    }

    @Override
    public boolean createsBeforeDestroy() {
        return true;
    }

    @Override
    public Optional<String> coexistenceConflict(Address address, Entries before, Entries after) {
        return Optional.empty();
    }

    @Override
    public Optional<String> moveRestriction(Address from, Address to, Entries spec) {
        return AdoptionCheck.moveRefusal(from, to);
    }

    @Override
    public List<OwnedResource> listOwned(ReadContext context) throws RemoteException, InterruptedException {
        return OwnedObjects.list(
                context,
                contentKind.listPath(),
                object -> OwnerLabels.toOwnedResource(
                        Contents.labels(object), context.ownership(), kind(), Contents.outputs(object)));
    }

    @Override
    public Coupling coupling(Resource resource, Address dependency) {
        return Coupling.replacedIf(dependency.equals(Cluster.ADDRESS));
    }

    @Override
    public List<Step> createSteps(Change.Create create, PlanContext context) {
        return List.of(new CreateContent(create.address(), create.after()));
    }

    @Override
    public List<Step> updateSteps(Change.Update update, PlanContext context) {
        return List.of(
                new LabelContent(update.address(), update.after(), OwnerLabels.removedLabels(update.differences())));
    }

    @Override
    public List<Step> deleteSteps(Change.Delete delete, PlanContext context) {
        Address address = delete.address();
        return List.of(
                context.change(address) instanceof Change.Delete
                                || context.spec(address).isEmpty()
                        ? new RemoveContent(address)
                        : new RemoveDeposedContent(address));
    }

    @Override
    public Map<String, Class<? extends Step>> stepClasses() {
        return Map.of(
                "CreateContent", CreateContent.class,
                "LabelContent", LabelContent.class,
                "RemoveContent", RemoveContent.class,
                "RemoveFormerContent", RemoveDeposedContent.class);
    }
}
