package io.skep.cli.acceptance.harness;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.RemoteStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/** Reaches only the Engine API of a lab host, through {@code docker system dial-stdio} in its container. */
public final class EngineTunnel implements Connection {
    private final String container;
    private final Queue<Process> idle = new ConcurrentLinkedQueue<>();

    public EngineTunnel(String container) {
        this.container = container;
    }

    public void closeIdleStreams() {
        idle.forEach(Process::destroy);
        idle.clear();
    }

    @Override
    public RemoteStream dial(String socketPath) throws RemoteException {
        idle.removeIf(process -> !process.isAlive());
        Process reused = idle.poll();
        try {
            return new ProcessStream(
                    reused != null
                            ? reused
                            : new ProcessBuilder("docker", "exec", "-i", container, "docker", "system", "dial-stdio")
                                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                                    .start(),
                    idle);
        } catch (IOException e) {
            throw new RemoteException(container + ": " + e.getMessage(), true, e);
        }
    }

    private record ProcessStream(Process process, Queue<Process> idle) implements RemoteStream {
        @Override
        public InputStream in() {
            return process.getInputStream();
        }

        @Override
        public OutputStream out() {
            return process.getOutputStream();
        }

        @Override
        public void release() {
            idle.add(process);
        }

        @Override
        public void close() {
            process.destroy();
        }
    }

    @Override
    public CommandResult query(Command command) {
        throw unsupported();
    }

    @Override
    public CommandResult run(Command command) {
        throw unsupported();
    }

    @Override
    public Optional<byte[]> download(String path) {
        throw unsupported();
    }

    @Override
    public CommandResult runDetached(String id, Command command, Consumer<String> lines) {
        throw unsupported();
    }

    @Override
    public void upload(byte[] content, String path, String mode) {
        throw unsupported();
    }

    @Override
    public void upload(Path file, String path) {
        throw unsupported();
    }

    private static UnsupportedOperationException unsupported() {
        return new UnsupportedOperationException("the tunnel reaches only the Engine API");
    }
}
