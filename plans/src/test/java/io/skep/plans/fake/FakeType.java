package io.skep.plans.fake;

import io.skep.plans.apply.Ownership;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.OwnedResource;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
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
public record FakeType(String kind) implements ResourceType {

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
    public List<String> outputs() {
        return List.of("id");
    }

    @Override
    public Observed look(ReadContext window, RefreshTarget target) throws InterruptedException {
        try {
            FakeConnection fleet = (FakeConnection) window.look(FakeFleet.HOST);
            CommandResult told = fleet.look(Command.reading("show", called(target.address(), target.spec())));
            if (!told.ok()) {
                return new Observed.Absent();
            }
            Entries thing = fleet.read(told.out());
            String owner = Values.textOf(thing, "owner").orElse("");
            boolean takenUp = owner.equals(FakeFleet.NOBODY)
                    && thing.get("id").equals(target.outputs().get("id"));
            return takenUp || owner.equals(window.ownership().lineage())
                    ? new Observed.Present(values(thing, target), Entries.NONE.with("id", thing.get("id")))
                    : new Observed.Foreign("it belongs to " + owner);
        } catch (RemoteException unreachable) {
            return new Observed.Unreachable(String.valueOf(unreachable.getMessage()));
        }
    }

    private static Entries values(Entries thing, RefreshTarget target) {
        return Values.entriesOf(thing, "values").with("name", target.spec().get("name"));
    }

    @Override
    public Optional<Observed> adopt(ReadContext window, RefreshTarget target, String id) throws InterruptedException {
        Entries outputs = Entries.NONE.with("id", Values.text(id));
        return Optional.of(
                switch (look(window, new RefreshTarget(target.address(), target.wanted(), Optional.empty(), outputs))) {
                    case Observed.Present(Entries values, Entries found) ->
                        found.get("id").equals(Values.text(id))
                                ? new Observed.Present(values, found)
                                : new Observed.Foreign("another object has its name");
                    case Observed other -> other;
                });
    }

    @Override
    public Optional<String> bound(Address from, Address to, Entries spec) {
        return called(from, spec).equals(called(to, spec))
                ? Optional.empty()
                : Optional.of("the fleet calls it by its address");
    }

    @Override
    public Optional<String> alone(Address address, Entries before, Entries after) {
        return called(address, before).equals(called(address, after))
                ? Optional.of("the fleet has only one thing called " + called(address, after))
                : Optional.empty();
    }

    /** Returns the name of the object in the fleet. */
    static String called(Address address, Entries spec) {
        return Values.textOf(spec, "name").orElse(address.toString());
    }

    @Override
    public List<OwnedResource> ours(ReadContext window) throws RemoteException, InterruptedException {
        return ((FakeConnection) window.look(FakeFleet.HOST))
                .things().stream()
                        .filter(thing -> Address.parse(thing.address()).kind().equals(kind))
                        .map(thing -> new OwnedResource(
                                Address.parse(thing.address()),
                                new Ownership(window.ownership().topology(), thing.owner()),
                                thing.values(),
                                Entries.NONE.with("id", Values.text(thing.id()))))
                        .filter(owned -> !owned.owner().lineage().equals("somebody"))
                        .toList();
    }

    @Override
    public List<Step> steps(Change change, PlanContext planned) {
        Address address = change.address();
        return switch (change) {
            case Change.Create(Address _, Entries after, boolean _) ->
                List.of(
                        new CreateFake(address, target(address, after), after),
                        new ConfigureFake(address, target(address, after), called(address, after), after));
            case Change.Update update ->
                List.of(new ConfigureFake(
                        address, target(address, update.after()), called(address, update.after()), RemovedFakeValues.by(update)));
            case Change.Delete(Address _, Entries before, String _) ->
                List.of(
                        new ResetFake(address, target(address, before), called(address, before)),
                        new RemoveFake(address, target(address, before), called(address, before)));
            case Change.NoOp _, Change.Forget _, Change.Replace _ -> List.of();
        };
    }

    /** An object whose {@code from} is the address of another object is updated when that object changes. */
    @Override
    public List<Difference> following(Entries wanted, Change need) {
        Value address = Values.text(need.address().toString());
        return need instanceof Change.NoOp || !wanted.get("from").equals(address)
                ? List.of()
                : List.of(new Difference("from", address, Values.text(need.address() + ", changed"), false));
    }

    /** An object with the color {@code shy} is reset before the object named by its {@code from} changes. */
    @Override
    public List<Step> before(Change.Update change, Change need, PlanContext planned) {
        Address address = change.address();
        Entries after = change.after();
        boolean shy = Values.textOf(after, "color").filter("shy"::equals).isPresent()
                && after.get("from").equals(Values.text(need.address().toString()));
        return shy ? List.of(new ResetFake(address, target(address, after), called(address, after))) : List.of();
    }

    @Override
    public SortedMap<String, Class<? extends Step>> acts() {
        return new TreeMap<>(Map.of(
                "make", CreateFake.class,
                "dress", ConfigureFake.class,
                "strip", ResetFake.class,
                "remove", RemoveFake.class));
    }

    private static Address target(Address address, Entries spec) {
        return Values.textOf(spec, "on")
                .map(place -> Address.of("place", place))
                .orElse(address);
    }
}
