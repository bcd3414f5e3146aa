package io.skep.plans.core.apply;

import io.skep.plans.apply.RegistryCredentials;
import io.skep.plans.core.refresh.RefreshView;
import io.skep.plans.core.runtime.DeferredValues;
import io.skep.plans.core.runtime.Redactor;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.warning.ProgressLine;
import java.util.Optional;

/** The {@link PreflightContext} of one apply, backed by the refresh that precedes it. */
record DefaultPreflightContext(RefreshView view, Redactor redactor)
        implements PreflightContext, DelegatingApplyContext {

    @Override
    public int parallelism() {
        return view.context().parallelism();
    }

    @Override
    public String redact(String text) {
        return redactor.redact(text);
    }

    /**
     * Returns an ID based on the current time. The state's serial would not be unique here, because an apply that fails
     * its preflight checks does not increment it.
     */
    @Override
    public String stepId() {
        return "preflight-" + now().toEpochMilli();
    }

    @Override
    public Connection connect(Address host) throws RemoteException, InterruptedException {
        return view.context().hosts().connect(host, view.connectionOutputs(host, redactingValues()));
    }

    @Override
    public Entries resolve(Entries entries) {
        return redactingValues().reveal(entries);
    }

    private DeferredValues redactingValues() {
        return new DeferredValues(view.context().resolver(), view::outputs, redactor::register);
    }

    @Override
    public Entries resolveDeferred(Entries entries) {
        return view.deferredValues().resolveKnown(entries);
    }

    /** Discards the line: progress belongs to a step, and no step is running yet. A check reports through its findings. */
    @Override
    public void report(ProgressLine line) {}

    @Override
    public Optional<RegistryCredentials> registryCredentials(String server)
            throws RemoteException, InterruptedException {
        return view.registryCredentials(server);
    }

    @Override
    public ReadOnlyConnection connectReadOnly(Address host) throws RemoteException, InterruptedException {
        return view.connectReadOnly(host);
    }
}
