package io.skep.provision.fake;

import io.skep.plans.apply.Ownership;
import io.skep.plans.core.apply.PreflightContext;
import io.skep.plans.effect.Effect;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observations;
import io.skep.plans.resource.Observed;
import io.skep.plans.resource.Reachability;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.plans.warning.ProgressLine;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** A context for the hosts that a test registers. Its clock advances only when a caller sleeps. */
public final class FakeHostContext implements PreflightContext {

    private final Path directory;
    private final TreeMap<Address, Connection> hosts = new TreeMap<>();
    private final TreeMap<Address, Observed> observed = new TreeMap<>();
    private final List<String> progressLines = Collections.synchronizedList(new ArrayList<>());
    private final List<String> labeledLines = Collections.synchronizedList(new ArrayList<>());
    private final List<Diagnostic> warnings = Collections.synchronizedList(new ArrayList<>());
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private int stepNumber = 1;
    private boolean declaresRestarts = true;
    private Ownership ownership = new Ownership("test", "lineage");
    private Optional<Path> cacheDirectory = Optional.empty();

    /** Creates a context for the topology in a directory. */
    public FakeHostContext(Path directory) {
        this.directory = directory;
    }

    /** Registers a host at the address {@code host.NAME}. */
    public FakeHostContext withHost(String name, Connection connection) {
        Address address = Address.of("host", name);
        hosts.put(address, connection);
        observed.put(address, new Observed.Present(Entries.NONE, outputs(address)));
        return this;
    }

    /** Sets the user as whom skep logs in to a registered host. */
    public FakeHostContext withLogin(String name, String user) {
        observed.put(
                Address.of("host", name),
                new Observed.Present(Entries.NONE, Entries.NONE.with("user", Values.text(user))));
        return this;
    }

    public FakeHostContext withOwnership(Ownership other) {
        ownership = other;
        return this;
    }

    /** Turns caching on, in the given directory. */
    public FakeHostContext withCache(Path cache) {
        cacheDirectory = Optional.of(cache);
        return this;
    }

    @Override
    public Optional<Path> cacheDirectory() {
        return cacheDirectory;
    }

    /** Sets the observed state of a resource. */
    public void setObserved(Address address, Observed state) {
        observed.put(address, state);
    }

    /** Runs steps as under a plan that declares no effect. Otherwise they may restart every engine. */
    public FakeHostContext withoutEffects() {
        declaresRestarts = false;
        return this;
    }

    @Override
    public List<Effect> declaredEffects() {
        return declaresRestarts
                ? hosts.keySet().stream()
                        .<Effect>map(Effect.RestartsEngine::new)
                        .toList()
                : List.of();
    }

    /** Changes the step ID, as a new apply would. */
    public void nextStep() {
        stepNumber++;
    }

    /** Returns the progress lines that steps have reported. */
    public List<String> progressLines() {
        return List.copyOf(progressLines);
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
    public ReadOnlyConnection connectReadOnly(Address host) throws RemoteException {
        return connect(host);
    }

    /** Returns the entries unchanged, because this context has no deferred values. */
    @Override
    public Entries resolveDeferred(Entries entries) {
        return entries;
    }

    @Override
    public Entries resolve(Entries entries) {
        TreeMap<String, Value> revealed = new TreeMap<>();
        entries.entries().forEach((key, value) -> {
            Value inner = Values.revealed(value);
            revealed.put(key, inner instanceof Entries nested ? resolve(nested) : inner);
        });
        return new Entries(revealed);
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

    /** Nothing changes in this context, so a resource is planned as it was observed. */
    @Override
    public Entries plannedSpec(Address address) {
        return observed(address) instanceof Observed.Present(Entries values, var _) ? values : Entries.NONE;
    }

    @Override
    public String stepId() {
        return "act-" + stepNumber;
    }

    /** Returns the reported lines as a terminal shows them, with the IDs of the warnings. */
    public String shownText() {
        return String.join("\n", labeledLines);
    }

    @Override
    public void report(ProgressLine line) {
        progressLines.add(line.text());
        labeledLines.add(line.labeledText());
    }

    @Override
    public void warn(Diagnostic warning) {
        warnings.add(warning);
        PreflightContext.super.warn(warning);
    }

    /** Returns the warnings that steps have raised. */
    public List<Diagnostic> warnings() {
        return List.copyOf(warnings);
    }

    @Override
    public Instant now() {
        return now;
    }

    @Override
    public void sleep(Duration duration) {
        now = now.plus(duration);
    }

    @Override
    public Ownership ownership() {
        return ownership;
    }

    @Override
    public Path directory() {
        return directory;
    }

    @Override
    public Path dataDirectory() {
        return directory.resolve(".skep");
    }

    @Override
    public Reachability reachability(Address host) {
        return Observations.reachability(observed(host), observed(host.engine()));
    }

    @Override
    public Observed observed(Address address) {
        return observed.getOrDefault(address, new Observed.Absent());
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
        Entries outputs = observed(address) instanceof Observed.Present present ? present.outputs() : Entries.NONE;
        return outputs.with("name", Values.text(address.name()));
    }
}
