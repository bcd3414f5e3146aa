package io.skep.swarm.manager;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Capabilities.Listing;
import io.skep.plans.core.model.Capabilities.Naming;
import io.skep.plans.core.model.OwnedResource;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.OwnerLabels;
import io.skep.swarm.engineapi.document.SwarmObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A resource type whose resources are named objects in the swarm. It reads them through any manager, and reports an object
 * that this state does not own as foreign.
 */
public abstract class SwarmObjectType<T extends SwarmObject> implements ResourceType, Listing, Naming {
    private final String kind;
    private final Schema schema;
    private final String idOutput;

    protected SwarmObjectType(String kind, Schema schema, String idOutput) {
        this.kind = kind;
        this.schema = schema;
        this.idOutput = idOutput;
    }

    /** Returns all objects of this kind, managed or not. */
    protected abstract List<T> list(EngineReader manager) throws RemoteException, InterruptedException;

    /** Returns the resource's object, or a foreign one that has its name. */
    protected abstract Optional<T> find(EngineReader manager, ReadContext context, RefreshTarget target)
            throws RemoteException, InterruptedException;

    /** Returns the values of an object that this state owns. */
    protected abstract Entries values(EngineReader manager, ReadContext context, RefreshTarget target, T object)
            throws RemoteException, InterruptedException;

    /** Returns the outputs of an object that this state owns. */
    protected Entries outputs(T object) {
        return object.outputs();
    }

    /** Returns why this state does not own the object, or empty if it does. */
    protected Optional<String> foreignReason(ReadContext context, RefreshTarget target, T object) {
        return object.foreignReason(context.ownership(), target.outputs());
    }

    /** Says that a foreign object is in the way of a resource. */
    protected String describeConflict(Address address, T object, String reason) {
        return kind + " " + object.name() + " already exists: " + reason;
    }

    @Override
    public String kind() {
        return kind;
    }

    @Override
    public Schema schema() {
        return schema;
    }

    @Override
    public List<String> outputNames() {
        return List.of(idOutput, "name");
    }

    @Override
    public Observed read(ReadContext context, RefreshTarget target) throws InterruptedException {
        return Managers.read(context, manager -> {
            Optional<T> found = find(manager, context, target);
            if (found.isEmpty()) {
                return new Observed.Absent();
            }
            T object = found.get();
            Optional<String> reason = foreignReason(context, target, object);
            return reason.isPresent()
                    ? new Observed.Foreign(describeConflict(target.address(), object, reason.get()))
                    : new Observed.Present(
                            values(manager, context, target, object),
                            OwnerLabels.keepImportedFlag(target.outputs(), Entries.NONE)
                                    .overlaidWith(outputs(object)));
        });
    }

    /** Finds an object by its exact name. */
    protected interface NameLookup {
        Optional<? extends SwarmObject> find(EngineReader manager, String name)
                throws RemoteException, InterruptedException;
    }

    /**
     * Reads an object for an import, as if its ID were already in the state. Swarm objects cannot be renamed, so it must
     * have the name that the resource's address implies.
     *
     * @param idOrName the ID or name that the user gave
     */
    protected Observed importByName(ReadContext context, RefreshTarget target, String idOrName, NameLookup lookup)
            throws InterruptedException {
        String name = ObjectNames.dockerName(target.address());
        try {
            return switch (Managers.find(context)) {
                case Managers.SearchResult.NoSwarm() -> new Observed.Absent();
                case Managers.SearchResult.Unavailable unavailable -> unavailable.observed();
                case Managers.SearchResult.Reached reached -> {
                    Optional<String> id = lookup.find(reached.engine(), name).map(SwarmObject::id);
                    if (id.isEmpty()) {
                        yield new Observed.Absent();
                    } else if (!idOrName.equals(name) && !idOrName.equals(id.get())) {
                        yield new Observed.Foreign("the object named " + name + " in the swarm has the ID " + id.get());
                    }
                    Entries outputs = Entries.of(
                            Map.of(idOutput, Values.text(id.get()), OwnerLabels.IMPORTED, Values.bool(true)));
                    yield read(
                            context, new RefreshTarget(target.address(), target.desired(), Optional.empty(), outputs));
                }
            };
        } catch (RemoteException e) {
            return new Observed.Unreachable(FailureMessage.of(e));
        }
    }

    /** An object's name in the swarm is derived from its address. */
    @Override
    public Optional<String> moveRestriction(Address from, Address to, Entries spec) {
        String name = ObjectNames.dockerName(from);
        return name.equals(ObjectNames.dockerName(to))
                ? Optional.empty()
                : Optional.of("its name in the swarm is " + name + ", and swarm objects cannot be renamed");
    }

    /** Fails if no manager responds, because the swarm may contain owned objects. */
    @Override
    public List<OwnedResource> listOwned(ReadContext context) throws RemoteException, InterruptedException {
        List<T> objects = switch (Managers.findForRefresh(context)) {
            case Managers.SearchResult.NoSwarm() -> List.of();
            case Managers.SearchResult.Unavailable unavailable -> throw unavailable.error();
            case Managers.SearchResult.Reached reached -> list(reached.engine());
        };
        return objects.stream()
                .flatMap(object ->
                        OwnerLabels.toOwnedResource(object.labels(), context.ownership(), kind, object.outputs())
                                .stream())
                .toList();
    }

    @Override
    public Coupling coupling(Resource resource, Address dependency) {
        return Coupling.replacedIf(dependency.equals(Cluster.ADDRESS));
    }
}
