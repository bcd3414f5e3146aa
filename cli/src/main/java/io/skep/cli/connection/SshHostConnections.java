package io.skep.cli.connection;

import io.skep.plans.remote.Connection;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.Looking;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.ssh.SshConnections;
import java.time.Duration;
import java.util.function.Consumer;

/** Connects to hosts over SSH, using the endpoints in their outputs. */
public final class SshHostConnections implements HostConnections {
    private static final Duration BOOT_TIMEOUT = Duration.ofSeconds(60);

    private final SshConnections connections = SshConnections.fromEnvironment();
    private volatile boolean watching;

    @Override
    public void watch() {
        watching = true;
    }

    @Override
    public Looking look(Address host, Entries outputs) throws RemoteException, InterruptedException {
        Connection connection = connect(host, outputs, Duration.ZERO, _ -> {});
        return watching ? new PassiveConnection(host.label(), connection) : connection;
    }

    @Override
    public Connection connect(Address host, Entries outputs) throws RemoteException, InterruptedException {
        return connect(host, outputs, BOOT_TIMEOUT, _ -> {});
    }

    @Override
    public Connection connect(Address host, Entries outputs, Consumer<String> onWait)
            throws RemoteException, InterruptedException {
        return connect(host, outputs, BOOT_TIMEOUT, onWait);
    }

    private Connection connect(Address host, Entries outputs, Duration timeout, Consumer<String> onWait)
            throws RemoteException, InterruptedException {
        Endpoint endpoint = Endpoint.fromOutputs(outputs)
                .orElseThrow(() -> new RemoteException(host + " has no address yet", true));
        return connections.connect(Values.textOf(outputs, "name").orElse(host.name()), endpoint, timeout, onWait);
    }

    @Override
    public void close() {
        connections.close();
    }
}
