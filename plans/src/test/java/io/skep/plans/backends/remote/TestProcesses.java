package io.skep.plans.backends.remote;

import io.skep.plans.testing.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs external programs for tests. */
public final class TestProcesses {
    private TestProcesses() {}

    /** Runs a command and returns its output. Throws if the exit code is not 0. */
    public static String run(List<String> command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IllegalStateException(String.join(" ", command) + " failed:\n" + output);
        }
        return output;
    }

    /** Returns a port that is currently free. */
    public static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    /** Waits until a local port accepts connections. Fails if the process exits first. */
    public static void awaitListening(int port, Process process) throws InterruptedException {
        Await.that(process.info().command().orElse("the server") + " listens on port " + port)
                .eagerly()
                .untilAsserted(() -> {
                    if (!process.isAlive()) {
                        throw new IllegalStateException("it exited with " + process.exitValue());
                    }
                    new Socket(InetAddress.getLoopbackAddress(), port).close();
                });
    }

    /** Stops a process, and kills it if it has not exited after 20 seconds. */
    public static void stop(Process process) throws InterruptedException {
        process.destroy();
        if (!process.waitFor(20, TimeUnit.SECONDS)) {
            process.destroyForcibly().waitFor();
        }
    }
}
