package io.skep.provision.ssh;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import net.schmizz.sshj.connection.channel.direct.Session;

/**
 * The standard output of a remote command that proxies a socket. If the output ends before its first byte, a read
 * throws with the command's error message instead of returning end of stream.
 */
final class CommandInput extends ChannelInput {

    private static final Duration STDERR_DRAIN_TIMEOUT = Duration.ofSeconds(2);

    private final String host;
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final PreambleFilter stderr;
    private final StreamPump stderrPump;
    private boolean noOutputYet = true;

    CommandInput(String host, Session.Command command) {
        super(new PreambleFilter(command.getInputStream()));
        this.stderr = new PreambleFilter(command.getErrorStream());
        this.host = host;
        this.stderrPump = StreamPump.start(stderr, err);
    }

    @Override
    public int read() throws IOException {
        return checkRead(super.read());
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        return checkRead(super.read(bytes, offset, length));
    }

    private int checkRead(int result) throws IOException {
        if (result >= 0) {
            noOutputYet = false;
        } else if (noOutputYet) {
            throwIfErrorPrinted();
        }
        return result;
    }

    private void throwIfErrorPrinted() throws IOException {
        boolean complete = false;
        try {
            complete = stderrPump.await(STDERR_DRAIN_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        String reason = stderr.hasStarted() || !complete
                ? err.toString(StandardCharsets.UTF_8).strip()
                : stderr.preamble();
        if (!reason.isEmpty()) {
            throw new IOException("cannot open the engine's socket on " + host + ": " + reason);
        }
    }
}
