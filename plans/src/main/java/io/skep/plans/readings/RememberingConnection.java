package io.skep.plans.readings;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.RemoteStream;
import io.skep.plans.retry.RetryPolicy;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A connection that shares its prefetched and recalled readings, and forgets them at every call that may change the host. */
final class RememberingConnection implements Connection {

    private final Connection host;
    private final HostMemory memory;

    RememberingConnection(Connection host, HostMemory memory) {
        this.host = host;
        this.memory = memory;
    }

    /** Returns a connection with the same memory that uses the given connection to the same host. */
    RememberingConnection over(Connection connection) {
        return connection.equals(host) ? this : new RememberingConnection(connection, memory);
    }

    @Override
    public ReadOnlyConnection prefetch(List<Command> queries, List<String> paths)
            throws RemoteException, InterruptedException {
        return new HostSnapshot(host, memory).prefetch(queries, paths);
    }

    @Override
    public <T> T recall(Class<T> type, RetryPolicy.Probe<T, RemoteException> read)
            throws RemoteException, InterruptedException {
        return memory.recall(type, read);
    }

    @Override
    public void forget(Class<?> type) {
        memory.forget(type);
    }

    @Override
    public CommandResult query(Command command) throws RemoteException, InterruptedException {
        return host.query(command);
    }

    @Override
    public Optional<byte[]> download(String path) throws RemoteException, InterruptedException {
        return host.download(path);
    }

    /** A request to an engine may change any node of its swarm, so the executor forgets all hosts after such a step. */
    @Override
    public RemoteStream dial(String socketPath) throws RemoteException, InterruptedException {
        return host.dial(socketPath);
    }

    @Override
    public CommandResult run(Command command) throws RemoteException, InterruptedException {
        return command.mutates() ? changing(() -> host.run(command)) : host.run(command);
    }

    @Override
    public int run(Command command, Consumer<String> out, Consumer<String> err)
            throws RemoteException, InterruptedException {
        return changing(() -> host.run(command, out, err));
    }

    @Override
    public CommandResult runOnNewConnection(Command command) throws RemoteException, InterruptedException {
        return changing(() -> host.runOnNewConnection(command));
    }

    @Override
    public CommandResult runDetached(String id, Command command, Consumer<String> lines)
            throws RemoteException, InterruptedException {
        return changing(() -> host.runDetached(id, command, lines));
    }

    @Override
    public RemoteStream open(Command command) throws RemoteException, InterruptedException {
        return changing(() -> host.open(command));
    }

    @Override
    public void upload(byte[] content, String path, String mode) throws RemoteException, InterruptedException {
        changing(() -> {
            host.upload(content, path, mode);
            return path;
        });
    }

    @Override
    public void upload(Path file, String path) throws RemoteException, InterruptedException {
        changing(() -> {
            host.upload(file, path);
            return path;
        });
    }

    /** Forgets before and after, because another thread may read meanwhile, and a call that fails may have had its effect. */
    private <T> T changing(RetryPolicy.Probe<T, RemoteException> call) throws RemoteException, InterruptedException {
        memory.forgetAll();
        try {
            return call.run();
        } finally {
            memory.forgetAll();
        }
    }

    @Override
    public String toString() {
        return host.toString();
    }
}
