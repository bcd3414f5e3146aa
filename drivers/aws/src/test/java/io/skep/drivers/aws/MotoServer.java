package io.skep.drivers.aws;

import io.skep.plans.backends.remote.TestProcesses;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Runs Moto, an EC2 emulator, with one Debian image. Unlike AWS, Moto ignores client tokens, deletes groups that are in
 * use, and starts instances immediately.
 */
final class MotoServer {

    static final String ACCOUNT_HEADER = "x-moto-account-id";

    /** The account of a request without {@link #ACCOUNT_HEADER}. */
    static final String DEFAULT_ACCOUNT = "123456789012";

    private static @Nullable MotoServer shared;

    private final Process process;
    private final int port;

    private MotoServer(Process process, int port) {
        this.process = process;
        this.port = port;
    }

    /** Returns the server that all tests in this process share. It stops when the process exits. */
    static synchronized MotoServer shared() throws IOException, InterruptedException {
        if (shared == null) {
            MotoServer started = start();
            Runtime.getRuntime().addShutdownHook(new Thread(started::stop));
            shared = started;
        }
        return shared;
    }

    private static MotoServer start() throws IOException, InterruptedException {
        int port = freePort();
        ProcessBuilder builder = new ProcessBuilder(
                        System.getProperty("skep.home") + "/bin/moto.sh", Integer.toString(port))
                .redirectErrorStream(true)
                .redirectOutput(Files.createTempFile("moto", ".log").toFile());
        builder.environment()
                .put(
                        "MOTO_AMIS_PATH",
                        Path.of(System.getProperty("skep.home"), "drivers/aws/src/test/resources/images.json")
                                .toAbsolutePath()
                                .toString());
        MotoServer server = new MotoServer(builder.start(), port);
        server.awaitListening();
        return server;
    }

    URI address() {
        return URI.create("http://127.0.0.1:" + port);
    }

    private void stop() {
        process.descendants().forEach(ProcessHandle::destroy);
        process.destroy();
    }

    private void awaitListening() throws InterruptedException {
        try {
            TestProcesses.awaitListening(port, process);
        } catch (AssertionError e) {
            throw new IllegalStateException(
                    "Moto did not start. Run `bin/moto.sh " + port + "` to see why and how to install it.", e);
        }
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
