package io.skep.plans.backends.remote;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Runs Moto, an emulator of EC2 and S3, with Debian images. Unlike AWS, Moto does not verify signatures, ignores client
 * tokens, deletes groups that are in use, and starts instances immediately.
 */
public record MotoServer(Process process, int port) {

    public static final String ACCOUNT_HEADER = "x-moto-account-id";

    /** The account of a request without {@link #ACCOUNT_HEADER}. */
    public static final String DEFAULT_ACCOUNT = "123456789012";

    private static @Nullable MotoServer shared;

    /**
     * Returns the server that all tests in this process share, each with an account or a bucket of its own. It stops
     * when the process exits.
     */
    public static synchronized MotoServer shared() throws IOException, InterruptedException {
        if (shared == null) {
            shared = start();
            Runtime.getRuntime().addShutdownHook(new Thread(shared::stop));
        }
        return shared;
    }

    /** Starts a server whose default account is still empty. */
    public static MotoServer start() throws IOException, InterruptedException {
        Path home = Path.of(System.getProperty("skep.home")).toAbsolutePath();
        int port = TestProcesses.freePort();
        ProcessBuilder builder = new ProcessBuilder(home + "/bin/moto.sh", Integer.toString(port))
                .redirectErrorStream(true)
                .redirectOutput(Files.createTempFile("moto", ".log").toFile());
        builder.environment().put("MOTO_AMIS_PATH", home + "/drivers/aws/src/test/resources/images.json");
        Process process = builder.start();
        try {
            TestProcesses.awaitListening(port, process);
        } catch (AssertionError e) {
            throw new IllegalStateException(
                    "Moto did not start. Run `bin/moto.sh " + port + "` to see why and how to install it.", e);
        }
        return new MotoServer(process, port);
    }

    public URI address() {
        return URI.create("http://127.0.0.1:" + port);
    }

    public void stop() {
        process.descendants().forEach(ProcessHandle::destroy);
        process.destroy();
    }
}
