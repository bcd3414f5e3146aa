package io.skep.plans.fake;

import io.skep.plans.apply.Hosts;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.format.StoredJson;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.Looking;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;

/**
 * An in-memory fleet of objects, each with an owner, an address and values. It records every change. It accepts the
 * commands {@code make|dress|strip|remove|show ADDRESS OWNER} (create, configure, reset, delete and read), with values
 * as input. Thread-safe.
 */
public final class FakeFleet implements Hosts {
    /** The only host, through which the fleet is reached. */
    public static final Address HOST = Address.of("host", "fleet");

    /** The owner of unowned objects, which can be imported. */
    public static final String NOBODY = "nobody";

    private final StoredJson form = new StoredJson(new SecretDigest("fake"), new ResourceTypes(List.of()));
    private final List<Thing> things = new ArrayList<>();
    private final List<String> acts = new ArrayList<>();
    private final Map<String, Integer> failures = new HashMap<>();
    private final Map<String, Integer> lostAnswers = new HashMap<>();
    private final Map<String, CountDownLatch> hanging = new HashMap<>();
    private final Map<String, Integer> outlasting = new HashMap<>();
    private final List<String> stepIds = new ArrayList<>();
    private final List<String> unreachable = new ArrayList<>();
    private Optional<Error> broken = Optional.empty();
    private int made;

    /** An object in the fleet. */
    public record Thing(String id, String owner, String address, Entries values) {
        Thing with(Entries changed) {
            return new Thing(id, owner, address, changed);
        }
    }

    @Override
    public synchronized Looking look(Address host, Entries outputs) {
        broken.ifPresent(error -> {
            throw error;
        });
        return new FakeConnection(this);
    }

    @Override
    public Connection connect(Address host, Entries outputs) {
        return new FakeConnection(this);
    }

    /** Returns all objects in creation order. */
    public synchronized List<Thing> things() {
        return List.copyOf(things);
    }

    /** Returns every change so far, in the form {@code make ADDRESS}. */
    public synchronized List<String> acts() {
        return List.copyOf(acts);
    }

    /** Creates an object that belongs to another owner. */
    public synchronized void intrude(String address, Entries values) {
        things.add(new Thing("foreign", "somebody", address, values));
    }

    /** Creates an object that has no owner. */
    public synchronized void find(String id, String address, Entries values) {
        things.add(new Thing(id, NOBODY, address, values));
    }

    /** Changes an attribute of an object outside skep. */
    public synchronized void meddle(String address, String attribute, Value value) {
        things.replaceAll(
                thing -> thing.address.equals(address) ? thing.with(thing.values.with(attribute, value)) : thing);
    }

    /** Deletes an object outside skep. */
    public synchronized void lose(String address) {
        things.removeIf(thing -> thing.address.equals(address));
    }

    /** Makes the next {@code times} attempts of an operation fail without effect. */
    public synchronized void fail(String act, int times) {
        failures.put(act, times);
    }

    /** Makes the next {@code times} attempts of an operation take effect and then lose the connection. */
    public synchronized void loseAnswer(String act, int times) {
        lostAnswers.put(act, times);
    }

    /** Makes the next {@code times} attempts of an operation time out while still running. */
    public synchronized void outlast(String act, int times) {
        outlasting.put(act, times);
    }

    /** Returns {@code ADDRESS STEP_ID} for every attempt to create an object. */
    public synchronized List<String> stepIds() {
        return List.copyOf(stepIds);
    }

    synchronized void noteId(String address, String stepId) {
        stepIds.add(address + " " + stepId);
    }

    /**
     * Makes the next attempt of an operation block until it is interrupted. Counts down {@code reached} when it starts
     * blocking.
     */
    public synchronized void hang(String act, CountDownLatch reached) {
        hanging.put(act, reached);
    }

    /** Blocks if the command is set to hang. */
    void hang(List<String> words) throws InterruptedException {
        CountDownLatch reached;
        synchronized (this) {
            reached = hanging.remove(words.get(0) + " " + words.get(1));
        }
        if (reached != null) {
            reached.countDown();
            new CountDownLatch(1).await();
        }
    }

    /** Makes every later read throw this error. */
    public synchronized void breakLooks(Error error) {
        broken = Optional.of(error);
    }

    /** Sets whether an address is reachable. */
    public synchronized void reachable(String address, boolean can) {
        if (can) {
            unreachable.remove(address);
        } else {
            unreachable.add(address);
        }
    }

    synchronized CommandResult carryOut(List<String> words, Entries input) throws RemoteException {
        String verb = words.get(0);
        String address = words.get(1);
        if (unreachable.contains(address)) {
            throw new RemoteException("fleet: no route to " + address, false);
        } else if (verb.equals("show")) {
            return show(address);
        }
        String act = verb + " " + address;
        if (used(failures, act)) {
            throw new RemoteException("fleet: " + act + " was refused", false);
        }
        if (used(outlasting, act)) {
            throw RemoteException.stillOpen("fleet: " + act + " still runs");
        }
        acts.add(act);
        String answer = change(verb, address, words.get(2), input);
        if (used(lostAnswers, act)) {
            throw new RemoteException("fleet: connection lost", true);
        }
        return new CommandResult(0, answer, "");
    }

    private String change(String verb, String address, String owner, Entries input) {
        Optional<Thing> found = find(address, owner);
        switch (verb) {
            case "make" -> {
                if (found.isEmpty()) {
                    made++;
                    Thing thing = new Thing("id" + made, owner, address, input);
                    things.add(thing);
                    return thing.id;
                }
            }
            case "dress" ->
                found.ifPresent(thing ->
                        things.replaceAll(each -> each.equals(thing) ? thing.with(worn(thing.values, input)) : each));
            case "strip" ->
                found.ifPresent(thing -> things.replaceAll(each ->
                        each.equals(thing) ? thing.with(Entries.NONE.with("size", thing.values.get("size"))) : each));
            case "remove" -> found.ifPresent(things::remove);
            default -> throw new IllegalArgumentException("unknown fleet command: " + verb);
        }
        return found.map(Thing::id).orElse("");
    }

    /** Merges the input into existing values. Null removes a value, and maps are merged key by key. */
    private static Entries worn(Entries old, Entries input) {
        Entries worn = old;
        for (Map.Entry<String, Value> each : input.entries().entrySet()) {
            Value value = each.getValue() instanceof Entries inner
                    ? worn(Values.entriesOf(old, each.getKey()), inner)
                    : each.getValue();
            worn = worn.with(each.getKey(), value);
        }
        return worn;
    }

    private CommandResult show(String address) {
        return things.stream()
                .filter(thing -> thing.address.equals(address))
                .findFirst()
                .map(thing -> {
                    TreeMap<String, Value> told = new TreeMap<>();
                    told.put("id", Values.text(thing.id));
                    told.put("owner", Values.text(thing.owner));
                    told.put("values", thing.values);
                    return new CommandResult(0, form.text(new Entries(told)), "");
                })
                .orElse(new CommandResult(1, "", "no such thing"));
    }

    Entries read(String text) {
        return form.read(form.parse(text), Entries.class);
    }

    String write(Entries entries) {
        return form.text(entries);
    }

    private Optional<Thing> find(String address, String owner) {
        return things.stream()
                .filter(thing ->
                        thing.address.equals(address) && (thing.owner.equals(owner) || thing.owner.equals(NOBODY)))
                .findFirst();
    }

    private static boolean used(Map<String, Integer> stock, String act) {
        int left = stock.getOrDefault(act, 0);
        stock.put(act, Math.max(0, left - 1));
        return left > 0;
    }
}
