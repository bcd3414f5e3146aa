package io.skep.swarm.lab;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.RemoteStream;
import io.skep.plans.testing.HostContainer;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.testcontainers.containers.Container;

/**
 * A {@link Connection} to a container that acts as a host. Commands are executed in the container, and the engine's
 * socket is reached through {@code dial-stdio}.
 */
record DockerHost(HostContainer container, String name) implements Connection {

    static DockerHost start(String image, String name) {
        DockerHost host = new DockerHost(new HostContainer(image, name), name);
        host.container.start();
        return host;
    }

    String address() {
        return container.address();
    }

    /** Runs a shell command on the host. */
    CommandResult sh(String line) throws IOException, InterruptedException {
        Container.ExecResult result = container.execInContainer("sh", "-c", line);
        return new CommandResult(result.getExitCode(), result.getStdout(), result.getStderr());
    }

    /** Runs a shell command on the host and returns its output. Fails if the command fails. */
    String shOrFail(String line) throws IOException, InterruptedException {
        CommandResult output = sh(line);
        if (!output.isSuccess()) {
            throw new IOException(name + ": " + line + ": " + output.stdout() + output.stderr());
        }
        return output.stdout();
    }

    void remove() {
        container.close();
    }

    @Override
    public CommandResult query(Command command) throws RemoteException, InterruptedException {
        return run(command);
    }

    @Override
    public CommandResult run(Command command) throws RemoteException, InterruptedException {
        try {
            return sh(command.line());
        } catch (IOException e) {
            throw new RemoteException(name + ": " + e.getMessage(), true, e);
        }
    }

    @Override
    public RemoteStream dial(String socketPath) throws RemoteException {
        try {
            Process process = new ProcessBuilder(
                            "docker",
                            "exec",
                            "-i",
                            container.getContainerId(),
                            "docker",
                            "-H",
                            "unix://" + socketPath,
                            "system",
                            "dial-stdio")
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return new ProcessStream(process);
        } catch (IOException e) {
            throw new RemoteException(name + ": " + e.getMessage(), true, e);
        }
    }

    private record ProcessStream(Process process) implements RemoteStream {
        @Override
        public InputStream in() {
            return process.getInputStream();
        }

        @Override
        public OutputStream out() {
            return process.getOutputStream();
        }

        @Override
        public void close() {
            process.destroy();
        }
    }

    @Override
    public Optional<byte[]> download(String path) {
        throw new UnsupportedOperationException("the swarm module does not download files");
    }

    @Override
    public CommandResult runDetached(String id, Command command, Consumer<String> lines) {
        throw new UnsupportedOperationException("the swarm module does not run detached commands");
    }

    @Override
    public void upload(byte[] content, String path, String mode) {
        throw new UnsupportedOperationException("the swarm module does not upload files");
    }

    @Override
    public void upload(Path file, String path) {
        throw new UnsupportedOperationException("the swarm module does not upload files");
    }
}
