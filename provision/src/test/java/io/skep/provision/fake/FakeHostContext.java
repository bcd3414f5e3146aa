package io.skep.provision.fake;

import io.skep.plans.apply.Ownership;
import io.skep.plans.core.apply.PreflightContext;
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
import java.util.SortedMap;
import java.util.TreeMap;

/** A context for the hosts that a test registers. Its clock advances only when a caller sleeps. */
public final class FakeHostContext implements PreflightContext {

    private final Path folder;
    private final TreeMap<Address, Connection> hosts = new TreeMap<>();
    private final TreeMap<Address, Observed> seen = new TreeMap<>();
    private final List<String> said = Collections.synchronizedList(new ArrayList<>());
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private int act = 1;

    /** Creates a context for the topology in a directory. */
    public FakeHostContext(Path folder) {
        this.folder = folder;
    }

    /** Registers a host at the address {@code host.NAME}. */
    public FakeHostContext host(String name, Connection connection) {
        Address address = Address.of("host", name);
        hosts.put(address, connection);
        seen.put(address, new Observed.Present(Entries.NONE, outputs(address)));
        return this;
    }

    /** Sets the observed state of a resource. */
    public void sees(Address address, Observed what) {
        seen.put(address, what);
    }

    /** Changes the step ID, as a new apply would. */
    public void nextAct() {
        act++;
    }

    /** Returns the progress lines that steps have reported. */
    public List<String> said() {
        return List.copyOf(said);
    }

    @Override
    public Connection connect(Address host) throws RemoteException {
        Connection connection = hosts.get(host);
        if (connection == null) {
            throw new RemoteException(host + " is not a registered host", false);
        }
        return connection;
    }

    @Override
    public ReadOnlyConnection look(Address host) throws RemoteException {
        return connect(host);
    }

    /** Returns the entries unchanged, because this context has no deferred values. */
    @Override
    public Entries known(Entries entries) {
        return entries;
    }

    @Override
    public Entries resolve(Entries entries) {
        TreeMap<String, Value> clear = new TreeMap<>();
        entries.entries().forEach((key, value) -> {
            Value inner = Values.revealed(value);
            clear.put(key, inner instanceof Entries nested ? resolve(nested) : inner);
        });
        return new Entries(clear);
    }

    @Override
    public int parallelism() {
        return 1;
    }

    /** Returns the text unchanged. */
    @Override
    public String redact(String text) {
        return text;
    }

    @Override
    public String stepId() {
        return "act-" + act;
    }

    @Override
    public void say(String line) {
        said.add(line);
    }

    @Override
    public Instant now() {
        return now;
    }

    @Override
    public void pause(Duration duration) {
        now = now.plus(duration);
    }

    @Override
    public Ownership ownership() {
        return new Ownership("test", "lineage");
    }

    @Override
    public Path folder() {
        return folder;
    }

    @Override
    public Path ownFolder() {
        return folder.resolve(".skep");
    }

    @Override
    public Observed seen(Address address) {
        return seen.getOrDefault(address, new Observed.Absent());
    }

    @Override
    public SortedMap<Address, Entries> outputs(String kind) {
        TreeMap<Address, Entries> outputs = new TreeMap<>();
        hosts.keySet().stream()
                .filter(address -> address.kind().equals(kind))
                .forEach(address -> outputs.put(address, outputs(address)));
        return outputs;
    }

    @Override
    public Entries outputs(Address address) {
        return Entries.NONE.with("name", Values.text(address.name()));
    }
}
