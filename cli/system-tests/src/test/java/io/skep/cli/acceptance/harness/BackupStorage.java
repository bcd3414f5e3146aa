package io.skep.cli.acceptance.harness;

import io.skep.cli.acceptance.harness.LocalCommand.RunningProcess;
import io.skep.plans.backends.remote.TestProcesses;
import io.skep.plans.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Storage for backups that outlives a lab: SeaweedFS, on this machine. */
public final class BackupStorage {

    /** The ports over which the server's parts reach each other. Several tests may run a server at once. */
    private static final List<String> INTERNAL_PORTS = List.of(
            "master.port",
            "master.port.grpc",
            "volume.port",
            "volume.port.grpc",
            "filer.port",
            "filer.port.grpc",
            "s3.port.grpc");

    private BackupStorage() {}

    /** Starts a server for the access key {@code id}. Only its S3 port, 18333, is on the address, which is the gateway of a lab's network. */
    public static Process start(Path root, String address, String secret) throws Exception {
        Path directory = Files.createDirectory(root.resolve("s3"));
        Files.writeString(directory.resolve("s3.json"), """
                {"identities": [{"name": "skep", "actions": ["Admin", "Read", "Write", "List"],
                  "credentials": [{"accessKey": "id", "secretKey": "%s"}]}]}
                """.formatted(secret));
        String flags =
                "server -dir=. -ip=127.0.0.1 -ip.bind=127.0.0.1 -master.telemetry=false -master.peers=none -master.volumeSizeLimitMB=64"
                        + " -volume.max=32 -volume.minFreeSpace=0 -filer.localSocket=filer.sock -s3 -s3.config=s3.json -s3.localSocket=s3.sock"
                        + " -s3.port.iceberg=0 -s3.port=18333 -s3.ip.bind=" + address;
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("skep.home"), "target/seaweedfs/bin/weed")
                .toString());
        command.addAll(List.of(flags.split(" ", -1)));
        command.addAll(freeInternalPorts());
        RunningProcess server = new LocalCommand(directory, command.toArray(String[]::new)).start();
        Await.that("SeaweedFS has started").until(server::text, log -> log.contains("Start Seaweed S3 API Server"));
        return server.process();
    }

    private static List<String> freeInternalPorts() throws IOException {
        List<String> flags = new ArrayList<>();
        Set<Integer> taken = new HashSet<>();
        while (flags.size() < INTERNAL_PORTS.size()) {
            int port = TestProcesses.freePort();
            if (taken.add(port)) {
                flags.add("-" + INTERNAL_PORTS.get(flags.size()) + "=" + port);
            }
        }
        return flags;
    }
}
