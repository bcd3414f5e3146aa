package io.skep.swarm.fake;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.Ownership;
import io.skep.plans.apply.RegistryCredentials;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An in-memory {@link ApplyContext} whose clock advances only during pauses. It records outputs, observed states and
 * progress lines, and runs steps sequentially.
 */
public class FakeSwarmContext implements ApplyContext {

    private final TreeMap<Address, Connection> hosts = new TreeMap<>();
    private final TreeMap<Address, Entries> outputs = new TreeMap<>();
    private final TreeMap<Address, Observed> seen = new TreeMap<>();
    private final List<String> lines = Collections.synchronizedList(new ArrayList<>());
    private final List<Runnable> everyPause = new ArrayList<>();
    private final TreeMap<String, RegistryCredentials> logins = new TreeMap<>();
    private final Ownership ownership;
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    public FakeSwarmContext(Ownership ownership) {
        this.ownership = ownership;
    }

    /** Adds a host with the given IP address and an engine. */
    public FakeSwarmContext with(String name, String address, Connection connection) {
        Address host = Address.of("host", name);
        hosts.put(host, connection);
        Entries facts = Entries.NONE.with("address", Values.text(address));
        outputs.put(host, facts);
        seen.put(host, new Observed.Present(Entries.NONE, facts));
        seen.put(host.as("engine"), new Observed.Present(Entries.NONE, Entries.NONE));
        return this;
    }

    /** Simulates a deleted host: it is observed as absent, and connecting to it fails. */
    public void vanish(String name) {
        Address host = Address.of("host", name);
        hosts.remove(host);
        seen.put(host, new Observed.Absent());
        seen.put(host.as("engine"), new Observed.Absent());
    }

    /** Makes a host unreachable. */
    public void silence(String name) {
        Address host = Address.of("host", name);
        hosts.remove(host);
        seen.put(host, new Observed.Unreachable(name + " does not answer"));
    }

    /** Registers an action that runs at every pause, to simulate changes that happen while a step waits. */
    public void everyPause(Runnable happening) {
        everyPause.add(happening);
    }

    /** Runs the steps in order and stores their outputs. */
    public void run(List<Step> steps) throws RemoteException, InterruptedException {
        for (Step step : steps) {
            Entries learned = step.run(this);
            outputs.merge(step.address(), learned, Entries::overlaidWith);
        }
    }

    /** Refreshes a resource as the planner would, and stores the observed state. */
    public Observed look(ResourceType type, Address address, Optional<Entries> recorded) throws InterruptedException {
        Observed found = type.look(this, new RefreshTarget(address, recorded, recorded, outputs(address)));
        seen.put(address, found);
        if (found instanceof Observed.Present present) {
            outputs.merge(address, present.outputs(), Entries::overlaidWith);
        }
        return found;
    }

    /** Imports an existing resource and stores its outputs. */
    public Observed adopt(ResourceType type, Address address, Entries wanted, String id) throws InterruptedException {
        Observed found = type.adopt(this, new RefreshTarget(address, Optional.of(wanted), Optional.empty(), Entries.NONE), id)
                .orElseThrow();
        if (found instanceof Observed.Present present) {
            outputs.put(address, present.outputs());
        }
        return found;
    }

    /** Merges values into the outputs of a resource. */
    public void learned(Address address, Entries more) {
        outputs.merge(address, more, Entries::overlaidWith);
    }

    /** Removes the outputs of a resource. */
    public void forget(Address address) {
        outputs.remove(address);
    }

    /** Moves the outputs of a resource to another address. */
    public void rename(Address from, Address to) {
        outputs.put(to, outputs(from));
        outputs.remove(from);
    }

    /** Stores local credentials for a registry. */
    public void keeps(String server, RegistryCredentials login) {
        logins.put(server, login);
    }

    /** Returns all progress lines reported so far. */
    public List<String> lines() {
        return List.copyOf(lines);
    }

    @Override
    public Ownership ownership() {
        return ownership;
    }

    @Override
    public Path folder() {
        return Path.of(".");
    }

    @Override
    public Path ownFolder() {
        return Path.of(".skep");
    }

    @Override
    public Observed seen(Address address) {
        return seen.getOrDefault(address, new Observed.Absent());
    }

    @Override
    public SortedMap<Address, Entries> outputs(String kind) {
        TreeMap<Address, Entries> found = new TreeMap<>();
        outputs.forEach((address, entries) -> {
            if (address.kind().equals(kind)) {
                found.put(address, entries);
            }
        });
        return found;
    }

    @Override
    public Entries outputs(Address address) {
        return outputs.getOrDefault(address, Entries.NONE);
    }

    @Override
    public Optional<RegistryCredentials> login(String server) {
        return Optional.ofNullable(logins.get(server));
    }

    @Override
    public ReadOnlyConnection look(Address host) throws RemoteException {
        return connect(host);
    }

    @Override
    public Connection connect(Address host) throws RemoteException {
        Connection connection = hosts.get(host);
        if (connection == null) {
            throw new RemoteException(host.name() + ": no route to host", true);
        }
        return connection;
    }

    @Override
    public Entries known(Entries entries) {
        return entries;
    }

    @Override
    public Entries resolve(Entries entries) {
        TreeMap<String, Value> resolved = new TreeMap<>();
        entries.entries().forEach((key, value) -> {
            Value plain = Values.revealed(value);
            resolved.put(key, plain instanceof Entries inner ? resolve(inner) : plain);
        });
        return new Entries(resolved);
    }

    @Override
    public String stepId() {
        return "step";
    }

    @Override
    public void say(String line) {
        lines.add(line);
    }

    @Override
    public Instant now() {
        return now;
    }

    @Override
    public void pause(Duration duration) throws InterruptedException {
        now = now.plus(duration);
        everyPause.forEach(Runnable::run);
    }
}
