package io.skep.cli.acceptance.harness;

import io.skep.cli.acceptance.harness.LocalCommand.RunningProcess;
import io.skep.plans.testing.Await;
import java.nio.file.Files;
import java.nio.file.Path;

/** Storage for backups that outlives a lab: SeaweedFS, on this machine. */
public final class BackupStorage {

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
        String program = Path.of(System.getProperty("skep.home"), "target/seaweedfs/bin/weed")
                .toString();
        RunningProcess server = new LocalCommand(directory, (program + " " + flags).split(" ", -1)).start();
        Await.that("SeaweedFS has started").until(server::text, log -> log.contains("Start Seaweed S3 API Server"));
        return server.process();
    }
}
