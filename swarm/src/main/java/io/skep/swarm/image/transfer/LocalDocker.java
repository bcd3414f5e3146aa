package io.skep.swarm.image.transfer;

import io.skep.plans.local.LocalProcess;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.RemoteStream;
import io.skep.plans.text.Inspection;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A connection to the machine that runs skep. Its engine is reached through the {@code docker} command, so that {@code
 * DOCKER_HOST} and the current context select it as they do for the user.
 */
final class LocalDocker implements Connection {
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(5);

    @Override
    public CommandResult query(Command command) throws RemoteException, InterruptedException {
        return run(command);
    }

    @Override
    public CommandResult run(Command command) throws RemoteException, InterruptedException {
        return execute(command, _ -> {}, _ -> {});
    }

    @Override
    public int run(Command command, Consumer<String> out, Consumer<String> err)
            throws RemoteException, InterruptedException {
        return execute(command, out, err).exitCode();
    }

    @Override
    public CommandResult runDetached(String id, Command command, Consumer<String> lines) {
        throw new UnsupportedOperationException("local commands end with skep");
    }

    private static CommandResult execute(Command command, Consumer<String> out, Consumer<String> err)
            throws RemoteException, InterruptedException {
        try {
            List<String> args = List.of("sh", "-c", command.line());
            return new LocalProcess(args, Optional.empty(), command.input(), command.timeout(), out, err).run();
        } catch (IOException e) {
            throw new RemoteException("cannot run a local command: " + e.getMessage(), /* retryable= */ false, e);
        }
    }

    @Override
    public Optional<byte[]> download(String path) throws RemoteException {
        try {
            return Files.exists(Path.of(path)) ? Optional.of(Files.readAllBytes(Path.of(path))) : Optional.empty();
        } catch (IOException e) {
            throw new RemoteException("cannot read " + path + ": " + e.getMessage(), /* retryable= */ false, e);
        }
    }

    @Override
    public void upload(byte[] content, String path, String mode) {
        throw new UnsupportedOperationException("local files are used in place");
    }

    @Override
    public void upload(Path file, String path) {
        throw new UnsupportedOperationException("local files are used in place");
    }

    @Override
    public RemoteStream dial(String socketPath) throws RemoteException {
        Inspection.refuse("start a process");
        try {
            return new ProcessStream(new ProcessBuilder("docker", "system", "dial-stdio").start());
        } catch (IOException e) {
            throw new RemoteException(
                    "the `docker` command is not installed on this machine", /* retryable= */ false, e);
        }
    }

    private record ProcessStream(Process process) implements RemoteStream {
        @Override
        public InputStream in() {
            return new FilterInputStream(process.getInputStream()) {
                @Override
                public int read(byte[] buffer, int offset, int length) throws IOException {
                    int count = super.read(buffer, offset, length);
                    if (count < 0) {
                        requireSuccess();
                    }
                    return count;
                }
            };
        }

        /**
         * Throws if the {@code docker} command has failed, with its error output, such as that no
         * engine is running.
         */
        private void requireSuccess() throws IOException {
            try {
                if (process.waitFor(EXIT_TIMEOUT) && process.exitValue() != 0) {
                    throw new IOException(
                            new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8).strip());
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted");
            }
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
}
