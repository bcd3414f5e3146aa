package io.skep.drivers.aws.s3;

import io.skep.plans.backends.remote.RemoteBackend;
import io.skep.plans.backends.remote.TestProcesses;
import io.skep.plans.backends.s3.S3Settings;
import io.skep.plans.http.JdkHttpTransport;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** A running SeaweedFS with one bucket. It is a real S3 server, which verifies signatures. */
record SeaweedServer(Process process, int port) {
    static final String BUCKET = "states.example.org";
    static final Map<String, String> CREDENTIALS = TestBuckets.keys("id", "fixture");

    static SeaweedServer start(Path directory) throws IOException, InterruptedException {
        Path program = Path.of(System.getProperty("skep.home"), "target/seaweedfs/bin/weed");
        if (!Files.isExecutable(program)) {
            throw new IllegalStateException(program + " is missing. Run `./dev slow backends`, which installs it.");
        }
        Files.writeString(directory.resolve("s3.json"), """
                {"identities": [{"name": "skep", "actions": ["Admin", "Read", "Write", "List"],
                  "credentials": [{"accessKey": "id", "secretKey": "fixture"}]}]}
                """);
        List<String> command = new ArrayList<>(List.of(
                program.toString(),
                "server",
                "-dir=" + directory,
                "-ip=127.0.0.1",
                "-ip.bind=127.0.0.1",
                "-master.telemetry=false",
                "-master.peers=none",
                "-master.volumeSizeLimitMB=16",
                "-volume.max=32",
                "-volume.minFreeSpace=0",
                "-filer.localSocket=filer.sock",
                "-s3",
                "-s3.config=s3.json",
                "-s3.localSocket=s3.sock",
                "-s3.port.iceberg=0"));
        SequencedSet<Integer> ports = new LinkedHashSet<>();
        while (ports.size() < 8) {
            ports.add(TestProcesses.freePort());
        }
        int port = ports.getFirst();
        for (String part : List.of("s3", "master", "volume", "filer")) {
            command.add("-" + part + ".port=" + ports.removeFirst());
            command.add("-" + part + ".port.grpc=" + ports.removeFirst());
        }
        Path log = directory.resolve("log");
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        SeaweedServer server = new SeaweedServer(process, port);
        try {
            TestProcesses.awaitListening(port, process);
            server.createBucket();
            return server;
        } catch (AssertionError | IllegalStateException | SdkException e) {
            server.stop();
            throw new IllegalStateException("SeaweedFS did not start:\n" + Files.readString(log), e);
        }
    }

    static S3Settings settings(String prefix, int port) {
        return TestBuckets.settings(BUCKET, prefix, URI.create("http://127.0.0.1:" + port));
    }

    RemoteBackend client(String prefix) {
        return TestBuckets.client(settings(prefix, port), CREDENTIALS);
    }

    void stop() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    private void createBucket() {
        try (S3Client s3 = S3Client.builder()
                .httpClient(new SdkTransport(JdkHttpTransport.forBackend(Duration.ofSeconds(60))))
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create("id", "fixture")))
                .region(Region.US_EAST_1)
                .endpointOverride(URI.create("http://127.0.0.1:" + port))
                .forcePathStyle(true)
                .build()) {
            s3.createBucket(create -> create.bucket(BUCKET));
        }
    }
}
