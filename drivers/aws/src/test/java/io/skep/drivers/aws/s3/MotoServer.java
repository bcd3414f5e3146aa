package io.skep.drivers.aws.s3;

import io.skep.plans.backends.remote.RemoteBackend;
import io.skep.plans.backends.remote.TestProcesses;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;

/** A running Moto S3 emulator. Moto does not verify signatures. */
record MotoServer(Process process, int port) {

    static MotoServer start() throws IOException, InterruptedException {
        int port = TestProcesses.freePort();
        Process process = new ProcessBuilder(System.getProperty("skep.home") + "/bin/moto.sh", Integer.toString(port))
                .redirectErrorStream(true)
                .redirectOutput(Files.createTempFile("moto", ".log").toFile())
                .start();
        try {
            TestProcesses.awaitListening(port, process);
        } catch (AssertionError e) {
            throw new IllegalStateException(
                    "Moto did not start. To see why and how to install it, run: bin/moto.sh " + port, e);
        }
        return new MotoServer(process, port);
    }

    RemoteBackend client(String bucket, int endpointPort) {
        URI address = URI.create("http://127.0.0.1:" + endpointPort);
        return TestBuckets.client(TestBuckets.settings(bucket, "shop", address), TestBuckets.keys("id", "secret"));
    }

    void stop() throws InterruptedException {
        process.descendants().forEach(ProcessHandle::destroy);
        TestProcesses.stop(process);
    }
}
