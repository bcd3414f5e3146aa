package io.skep.cli.acceptance;

import io.skep.plans.backends.remote.TestProcesses;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;

/** A Moto process that emulates EC2 and offers Debian images. */
record Moto(Process process, URI address, HttpClient client) implements AutoCloseable {

    static Moto start() throws IOException, InterruptedException {
        int port = freePort();
        ProcessBuilder builder = new ProcessBuilder(
                        System.getProperty("skep.home") + "/bin/moto.sh", Integer.toString(port))
                .redirectErrorStream(true)
                .redirectOutput(Files.createTempFile("moto", ".log").toFile());
        Path images = Path.of(System.getProperty("skep.home"), "drivers/aws/src/test/resources/images.json");
        builder.environment().put("MOTO_AMIS_PATH", images.toString());
        Process process = builder.start();
        try {
            TestProcesses.awaitListening(port, process);
        } catch (AssertionError e) {
            throw new IllegalStateException(
                    "Moto did not start. To see why and how to install it, run: bin/moto.sh " + port, e);
        }
        return new Moto(process, URI.create("http://127.0.0.1:" + port + "/"), HttpClient.newHttpClient());
    }

    /**
     * Sends an EC2 request.
     *
     * @param signature the Authorization header, from which Moto reads the region and service; the rest is not verified
     */
    HttpResponse<String> send(String request, String signature) throws IOException, InterruptedException {
        return client.send(
                HttpRequest.newBuilder(address)
                        .header("Authorization", signature)
                        .header("Content-Type", "application/x-www-form-urlencoded; charset=utf-8")
                        .POST(HttpRequest.BodyPublishers.ofString(request))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    @Override
    public void close() {
        client.close();
        process.descendants().forEach(ProcessHandle::destroy);
        process.destroy();
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
