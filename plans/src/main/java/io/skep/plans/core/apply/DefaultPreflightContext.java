package io.skep.plans.core.apply;

import io.skep.plans.apply.Ownership;
import io.skep.plans.apply.RegistryCredentials;
import io.skep.plans.core.refresh.RefreshView;
import io.skep.plans.core.runtime.DeferredValues;
import io.skep.plans.core.runtime.Redactor;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;

/** The preflight context of one apply. */
record DefaultPreflightContext(RefreshView sight, Redactor redaction) implements PreflightContext {

    @Override
    public int parallelism() {
        return sight.setting().parallelism();
    }

    @Override
    public String redact(String text) {
        return redaction.covered(text);
    }

    /** A refused apply does not advance the serial, so only the time separates its detached commands from those of the next one. */
    @Override
    public String stepId() {
        return "preflight-" + now().toEpochMilli();
    }

    @Override
    public Connection connect(Address host) throws RemoteException, InterruptedException {
        return sight.setting().hosts().connect(host, sight.route(host, redacting()));
    }

    @Override
    public Entries resolve(Entries entries) {
        return redacting().clear(entries);
    }

    private DeferredValues redacting() {
        return new DeferredValues(sight.setting().resolving(), sight::outputs, redaction::learn);
    }

    @Override
    public Entries known(Entries entries) {
        return sight.resolution().known(entries);
    }

    /** Progress lines belong to a step, and none runs yet. A check reports through its findings. */
    @Override
    public void say(String line) {}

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
    public Instant now() {
        return sight.now();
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
    public Entries outputs(Address address) {
        return sight.outputs(address);
    }

    @Override
    public Optional<RegistryCredentials> login(String server) throws RemoteException, InterruptedException {
        return sight.login(server);
    }

    @Override
    public ReadOnlyConnection look(Address host) throws RemoteException, InterruptedException {
        return sight.look(host);
    }
}
