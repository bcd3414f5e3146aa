package io.skep.cli.command.connect;

import io.skep.cli.operation.SelectedHost;
import io.skep.plans.core.model.secret.ValueResolver;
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

/**
 * Provides the sources and destinations of {@code skep scp}: the file trees of this machine and of the hosts in the
 * state. Connects to each host once, on first use. Not thread-safe.
 */
final class CopyEndpoints implements AutoCloseable {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    private final State state;
    private final Function<Address, Entries> outputs;
    private final ValueResolver resolver;
    private final FileTree local;
    private final SshConnections connections = SshConnections.fromEnvironment();
    private final Map<String, HostFiles> openHosts = new TreeMap<>();

    CopyEndpoints(State state, Function<Address, Entries> outputs, ValueResolver resolver, FileTree local) {
        this.state = state;
        this.outputs = outputs;
        this.resolver = resolver;
        this.local = local;
    }

    /**
     * Returns the files of the named host, or of this machine if no host is given.
     *
     * @throws UserError if the host is unreachable
     */
    FileTree treeFor(Optional<String> hostName) {
        if (hostName.isEmpty()) {
            return local;
        }
        SelectedHost host = SelectedHost.find(hostName.get(), Optional.of(state));
        HostFiles files = openHosts.get(host.name());
        if (files == null) {
            files = open(host);
            openHosts.put(host.name(), files);
        }
        return files;
    }

    private HostFiles open(SelectedHost host) {
        try {
            Entries resolved = new DeferredValues(resolver, outputs)
                    .reveal(new JumpResolver(outputs)
                            .resolve(host.resourceState().address()));
            Endpoint endpoint = Endpoint.fromOutputs(resolved)
                    .orElseThrow(() -> new UserError("Host " + host.name() + " has no address yet."));
            return connections.files(host.name(), endpoint, CONNECT_TIMEOUT);
        } catch (RemoteException e) {
            throw new UserError(String.valueOf(e.getMessage()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UserError("Interrupted while connecting to " + host.name() + ".", e);
        }
    }

    @Override
    public void close() {
        try {
            for (HostFiles files : openHosts.values()) {
                files.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot close a connection", e);
        } finally {
            connections.close();
        }
    }
}
