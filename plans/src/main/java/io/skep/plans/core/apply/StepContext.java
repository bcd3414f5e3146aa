package io.skep.plans.core.apply;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.Ownership;
import io.skep.plans.apply.RegistryCredentials;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.refresh.RefreshView;
import io.skep.plans.core.runtime.DeferredValues;
import io.skep.plans.core.runtime.Event;
import io.skep.plans.core.runtime.Redactor;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Supplier;

/** The world as one running step gets it. */
record StepContext(RefreshView sight, Redactor redaction, String planId, Step step, Supplier<String> detached)
        implements ApplyContext {

    /** Made only when it is asked for: few steps run anything detached. */
    @Override
    public String stepId() {
        return detached.get();
    }

    @Override
    public Connection connect(Address host) throws RemoteException, InterruptedException {
        return sight.setting().hosts().connect(host, sight.route(host, resolution()), this::say);
    }

    @Override
    public Entries resolve(Entries entries) {
        return resolution().clear(entries);
    }

    @Override
    public Entries known(Entries entries) {
        return resolution().known(entries);
    }

    @Override
    public void say(String line) {
        sight.setting().listener().on(new Event.StepLine(planId, step, redaction.covered(line)));
    }

    @Override
    public Instant now() {
        return sight.setting().pace().now();
    }

    @Override
    public void pause(Duration duration) throws InterruptedException {
        sight.setting().pace().pause(duration);
    }

    @Override
    public Ownership ownership() {
        return sight.ownership();
    }

    @Override
    public Path folder() {
        return sight.folder();
    }

    @Override
    public Path ownFolder() {
        return sight.ownFolder();
    }

    @Override
    public Observed seen(Address address) {
        return sight.seen(address);
    }

    @Override
    public SortedMap<Address, Entries> outputs(String kind) {
        return sight.outputs(kind);
    }

    @Override
    public SortedSet<Address> having(String kind, String output, String text) {
        return sight.having(kind, output, text);
    }

    @Override
    public Entries outputs(Address address) {
        return sight.outputs(address);
    }

    @Override
    public Optional<RegistryCredentials> login(String server) throws RemoteException, InterruptedException {
        Optional<RegistryCredentials> login = sight.login(server);
        login.ifPresent(known -> {
            redaction.learn(Values.text(known.revealPassword()));
            known.revealToken().map(Values::text).ifPresent(redaction::learn);
        });
        return login;
    }

    @Override
    public Optional<String> secret(String variable) {
        Optional<String> secret =
                sight.setting().environment().apply(variable).map(String::strip).filter(text -> !text.isEmpty());
        secret.map(Values::text).ifPresent(redaction::learn);
        return secret;
    }

    @Override
    public ReadOnlyConnection look(Address host) throws RemoteException, InterruptedException {
        return sight.setting().hosts().look(host, sight.route(host, resolution()));
    }

    private DeferredValues resolution() {
        return new DeferredValues(sight.setting().resolving(), sight.facts()::of, redaction::learn);
    }

    @Override
    public boolean unwanted(Address address) {
        return sight.unwanted(address);
    }
}
