package io.skep.plans.fake;

import io.skep.plans.apply.Ownership;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Capabilities.Diffing;
import io.skep.plans.core.model.Capabilities.Importing;
import io.skep.plans.core.model.Capabilities.Listing;
import io.skep.plans.core.model.Capabilities.Naming;
import io.skep.plans.core.model.Capabilities.Sequencing;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.OwnedResource;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A resource type for objects in the {@link FakeFleet}. Creation and deletion take two steps each, and unowned objects
 * can be imported.
 *
 * <ul>
 * <li>{@code size} can only be set at creation.
 * <li>{@code labels} are shared with other writers.
 * <li>{@code members} is unordered.
 * <li>{@code name} identifies the object in the fleet, so objects with different names can coexist.
 * <li>{@code on} is the target that the object occupies while it changes.
 * </ul>
 */
public record FakeType(String kind) implements ResourceType, Listing, Importing, Diffing, Naming, Sequencing {

    @Override
    public Schema schema() {
        Type text = new Type.Text();
        return Schema.of(
                Attribute.optional("size", text, "How large it is.").replacing(),
                Attribute.optional("name", text, "What it is called; its address where nothing is said.")
                        .replacing(),
                Attribute.optional("color", text, "Its colour."),
                Attribute.optional("from", text, "Something another resource knows."),
                Attribute.optional("password", text, "Something nobody may know."),
                Attribute.optional("on", text, "Where it is."),
                Attribute.optional("members", new Type.ListOf(text, false), "Who belongs to it."),
                Attribute.optional("labels", new Type.MapOf(text, true), "What is written on it."));
    }

    @Override
    public List<String> outputNames() {
        return List.of("id");
    }

    @Override
    public Observed read(ReadContext context, RefreshTarget target) throws InterruptedException {
        try {
            FakeConnection fleet = FakeConnection.behind(context.connectReadOnly(FakeFleet.HOST));
            CommandResult result = fleet.query(Command.readOnly("show", objectName(target.address(), target.spec())));
            if (!result.isSuccess()) {
                return new Observed.Absent();
            }
            Entries object = fleet.decode(result.stdout());
            String owner = Values.textOf(object, "owner").orElse("");
            boolean imported = owner.equals(FakeFleet.NO_OWNER)
                    && object.get("id").equals(target.outputs().get("id"));
            return imported || owner.equals(context.ownership().lineage())
                    ? new Observed.Present(values(object, target), Entries.NONE.with("id", object.get("id")))
                    : new Observed.Foreign("it belongs to " + owner);
        } catch (RemoteException e) {
            return new Observed.Unreachable(String.valueOf(e.getMessage()));
        }
    }

    private static Entries values(Entries object, RefreshTarget target) {
        return Values.entriesOf(object, "values").with("name", target.spec().get("name"));
    }

    @Override
    public Optional<Observed> readForImport(ReadContext context, RefreshTarget target, String id)
            throws InterruptedException {
        Entries outputs = Entries.NONE.with("id", Values.text(id));
        return Optional.of(
                switch (read(
                        context, new RefreshTarget(target.address(), target.desired(), Optional.empty(), outputs))) {
                    case Observed.Present(Entries values, Entries found) ->
                        found.get("id").equals(Values.text(id))
                                ? new Observed.Present(values, found)
                                : new Observed.Foreign("another object has its name");
                    case Observed other -> other;
                });
    }

    @Override
    public Optional<String> moveRestriction(Address from, Address to, Entries spec) {
        return objectName(from, spec).equals(objectName(to, spec))
                ? Optional.empty()
                : Optional.of("the fleet calls it by its address");
    }

    @Override
    public Optional<String> coexistenceConflict(Address address, Entries before, Entries after) {
        return objectName(address, before).equals(objectName(address, after))
                ? Optional.of("the fleet has only one thing called " + objectName(address, after))
                : Optional.empty();
    }

    /** Returns the name of the object in the fleet. */
    static String objectName(Address address, Entries spec) {
        return Values.textOf(spec, "name").orElse(address.toString());
    }

    @Override
    public List<OwnedResource> listOwned(ReadContext context) throws RemoteException, InterruptedException {
        return FakeConnection.behind(context.connectReadOnly(FakeFleet.HOST)).objects().stream()
                .filter(object -> Address.parse(object.address()).kind().equals(kind))
                .map(object -> new OwnedResource(
                        Address.parse(object.address()),
                        new Ownership(context.ownership().topology(), object.owner()),
                        object.values(),
                        Entries.NONE.with("id", Values.text(object.id()))))
                .filter(owned -> !owned.owner().lineage().equals("somebody"))
                .toList();
    }

    @Override
    public Coupling coupling(Resource resource, Address dependency) {
        return Coupling.REPLACED;
    }

    @Override
    public List<Step> createSteps(Change.Create create, PlanContext context) {
        Address address = create.address();
        Entries after = create.after();
        return List.of(
                new CreateFake(address, target(address, after), after),
                new ConfigureFake(address, target(address, after), objectName(address, after), after));
    }

    @Override
    public List<Step> updateSteps(Change.Update update, PlanContext context) {
        return List.of(new ConfigureFake(
                update.address(),
                target(update.address(), update.after()),
                objectName(update.address(), update.after()),
                RemovedFakeValues.desiredWithRemovals(update)));
    }

    @Override
    public List<Step> deleteSteps(Change.Delete delete, PlanContext context) {
        Address address = delete.address();
        Entries before = delete.before();
        return List.of(
                new ResetFake(address, target(address, before), objectName(address, before)),
                new RemoveFake(address, target(address, before), objectName(address, before)));
    }

    /** An object whose {@code from} is the address of another object is updated when that object changes. */
    @Override
    public List<Difference> inducedDifferences(Entries desired, Change dependencyChange) {
        Value address = Values.text(dependencyChange.address().toString());
        return dependencyChange instanceof Change.NoOp || !desired.get("from").equals(address)
                ? List.of()
                : List.of(
                        new Difference("from", address, Values.text(dependencyChange.address() + ", changed"), false));
    }

    /** An object with the color {@code shy} is reset before the object named by its {@code from} changes. */
    @Override
    public List<Step> stepsBeforeDependencyChange(
            Change.Update change, Change dependencyChange, PlanContext planContext) {
        Address address = change.address();
        Entries after = change.after();
        boolean resetsFirst =
                Values.textOf(after, "color").filter("shy"::equals).isPresent()
                        && after.get("from")
                                .equals(Values.text(dependencyChange.address().toString()));
        return resetsFirst
                ? List.of(new ResetFake(address, target(address, after), objectName(address, after)))
                : List.of();
    }

    @Override
    public SortedMap<String, Class<? extends Step>> stepClasses() {
        return new TreeMap<>(Map.of(
                "make", CreateFake.class,
                "dress", ConfigureFake.class,
                "strip", ResetFake.class,
                "remove", RemoveFake.class));
    }

    private static Address target(Address address, Entries spec) {
        return Values.textOf(spec, "on")
                .map(location -> Address.of("place", location))
                .orElse(address);
    }
}
