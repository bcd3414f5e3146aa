package io.skep.provision.ssh;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import org.apache.sshd.server.command.AbstractCommandSupport;

/**
 * Runs a program for {@link EmbeddedSshServer} as OpenSSH would: all output arrives before the exit status, even if the
 * program exits without reading its input. MINA's own shell drops the output in that case.
 */
final class EmbeddedSshCommand extends AbstractCommandSupport {

    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(30);

    private final List<String> args;

    EmbeddedSshCommand(String... args) {
        super(args[0], null);
        this.args = List.of(args);
    }

    @Override
    public void run() {
        try {
            Process process = new ProcessBuilder(args).start();
            try {
                onExit(awaitExit(process));
            } finally {
                process.destroy();
            }
        } catch (IOException | InterruptedException e) {
            onExit(255, e.toString());
        }
    }

    private int awaitExit(Process process) throws InterruptedException {
        StreamPump.start(() -> {
            try (OutputStream stdin = process.getOutputStream()) {
                copy(getInputStream(), stdin);
            }
        });
        StreamPump stdoutPump = StreamPump.start(() -> copy(process.getInputStream(), getOutputStream()));
        StreamPump stderrPump = StreamPump.start(() -> copy(process.getErrorStream(), getErrorStream()));
        int status = process.waitFor();
        return stdoutPump.await(DRAIN_TIMEOUT) && stderrPump.await(DRAIN_TIMEOUT) ? status : 255;
    }

    private static void copy(InputStream from, OutputStream to) throws IOException {
        byte[] buffer = new byte[8192];
        for (int count = from.read(buffer); count >= 0; count = from.read(buffer)) {
            to.write(buffer, 0, count);
            to.flush();
        }
    }
}
