package io.skep.provision.ssh;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import org.apache.sshd.server.command.AbstractCommandSupport;

/**
 * A program that the {@link InnerServer} runs as OpenSSH would: all that it printed arrives before its status, also where it ended without
 * reading its input. MINA's own shell drops what was printed then.
 */
final class InnerCommand extends AbstractCommandSupport {

    private static final Duration LAST_WORDS = Duration.ofSeconds(30);

    private final List<String> words;

    InnerCommand(String... words) {
        super(words[0], null);
        this.words = List.of(words);
    }

    @Override
    public void run() {
        try {
            Process process = new ProcessBuilder(words).start();
            try {
                onExit(status(process));
            } finally {
                process.destroy();
            }
        } catch (IOException | InterruptedException ended) {
            onExit(255, ended.toString());
        }
    }

    private int status(Process process) throws InterruptedException {
        StreamPump.start(() -> {
            try (OutputStream feed = process.getOutputStream()) {
                pass(getInputStream(), feed);
            }
        });
        StreamPump printing = StreamPump.start(() -> pass(process.getInputStream(), getOutputStream()));
        StreamPump complaining = StreamPump.start(() -> pass(process.getErrorStream(), getErrorStream()));
        int status = process.waitFor();
        return printing.ended(LAST_WORDS) && complaining.ended(LAST_WORDS) ? status : 255;
    }

    private static void pass(InputStream from, OutputStream to) throws IOException {
        byte[] part = new byte[8192];
        for (int count = from.read(part); count >= 0; count = from.read(part)) {
            to.write(part, 0, count);
            to.flush();
        }
    }
}
