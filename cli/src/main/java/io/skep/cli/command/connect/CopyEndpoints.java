package io.skep.cli.command.connect;

import io.skep.cli.operation.SelectedHost;
import io.skep.plans.core.model.ValueResolver;
import io.skep.plans.core.runtime.DeferredValues;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.JumpResolver;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.ssh.FileTree;
import io.skep.provision.ssh.HostFiles;
import io.skep.provision.ssh.SshConnections;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** The files of this machine and of recorded hosts; each host is connected to once, when it is first asked for. Used by one thread. */
final class CopyEndpoints implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final State state;
    private final Function<Address, Entries> outputs;
    private final ValueResolver resolving;
    private final FileTree local;
    private final SshConnections connections = SshConnections.ofEnvironment();
    private final Map<String, HostFiles> opened = new TreeMap<>();

    CopyEndpoints(State state, Function<Address, Entries> outputs, ValueResolver resolving, FileTree local) {
        this.state = state;
        this.outputs = outputs;
        this.resolving = resolving;
        this.local = local;
    }

    /** Those of a host as it is typed; those of this machine for none. A host that is not reached is a {@link UserError}. */
    FileTree of(Optional<String> typed) {
        if (typed.isEmpty()) {
            return local;
        }
        SelectedHost host = SelectedHost.named(typed.get(), Optional.of(state));
        HostFiles known = opened.get(host.name());
        if (known == null) {
            known = open(host);
            opened.put(host.name(), known);
        }
        return known;
    }

    private HostFiles open(SelectedHost host) {
        try {
            Entries clear = new DeferredValues(resolving, outputs)
                    .clear(new JumpResolver(outputs).to(host.recorded().address()));
            Endpoint endpoint = Endpoint.fromOutputs(clear)
                    .orElseThrow(() -> new UserError("The host " + host.name() + " has no address yet"));
            return connections.files(host.name(), endpoint, PATIENCE);
        } catch (RemoteException failed) {
            throw new UserError(String.valueOf(failed.getMessage()), failed);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new UserError("Broken off while " + host.name() + " was connected to", stopped);
        }
    }

    @Override
    public void close() {
        try {
            for (HostFiles each : opened.values()) {
                each.close();
            }
        } catch (IOException failed) {
            throw new UncheckedIOException("a connection did not end well", failed);
        } finally {
            connections.close();
        }
    }
}
