package io.skep.cli.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.plans.core.encryption.Passphrase;
import io.skep.plans.core.encryption.StateEncryption;
import io.skep.plans.remote.CommandResult;
import io.skep.provision.bundle.BundleBuilder;
import io.skep.provision.bundle.LocalPrograms;
import io.skep.swarm.cluster.recovery.BackupFile;
import io.skep.swarm.cluster.recovery.BackupMetadata;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Writes the fixtures {@code backup} and {@code bundle} for {@link RecordRelease}. The files come from skep's own
 * writers. Their payloads, which Docker would supply, are placeholders.
 */
final class ArchiveFixtures {
    private static final List<String> RAFT_FILES = List.of(
            "swarm/docker-state.json",
            "swarm/state.json",
            "swarm/certificates/swarm-node.crt",
            "swarm/certificates/swarm-node.key",
            "swarm/certificates/swarm-root-ca.crt",
            "swarm/raft/wal-v3-encrypted/0000000000000000-0000000000000000.wal");

    /** The ELF header of an amd64 executable. */
    private static final byte[] DOCKERD = {0x7f, 'E', 'L', 'F', 2, 1, 1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 2, 0, 62, 0};

    private static final String BUNDLE_TOPOLOGY = """
            variable "bundle" { type = string }

            host "web" {
              driver "simulated" {}
              engine {
                source = "bundle"
                bundle { file = var.bundle }
              }
            }
            """;

    private ArchiveFixtures() {}

    static void write(Path fixtures, Path scratch) throws IOException, InterruptedException {
        writeBackups(new Project(fixtures.resolve("backup")), new Project(scratch.resolve("raft")));
        writeBundles(new Project(fixtures.resolve("bundle")), new Project(scratch.resolve("parts")));
    }

    /** Writes two backups, and keeps the packed archive {@code raft.tar.gz} for tests to compare with. */
    private static void writeBackups(Project project, Project raft) throws IOException, InterruptedException {
        project.write("main.hcl", "skep { name = \"shop\" }\n");
        for (String file : RAFT_FILES) {
            raft.write(file, "content of " + file);
        }
        Tar.run(
                "-czf",
                project.file("raft.tar.gz").toString(),
                "-C",
                raft.directory().toString(),
                "swarm");
        byte[] archive = Files.readAllBytes(project.file("raft.tar.gz"));
        StateEncryption encryption =
                new StateEncryption(Optional.of(new Passphrase(Project.PASSPHRASE)), List.of(), false);
        backup(archive, "").write(project.file(".skep/backups/plain.backup"), encryption);
        backup(archive, "SWMKEY-1-fixture").write(project.file(".skep/backups/autolocked.backup"), encryption);
    }

    private static BackupFile backup(byte[] archive, String unlockKey) {
        BackupMetadata metadata = new BackupMetadata(
                "shop",
                "00000000-0000-4000-8000-000000000001",
                "cluster1",
                "bravo",
                "node2",
                "10.0.0.2",
                "28.5.2",
                Instant.parse("2026-01-01T02:00:00Z"),
                !unlockKey.isEmpty(),
                unlockKey,
                List.of("alpha (manager)", "bravo (manager)", "charlie (manager)"),
                sha256(archive),
                archive.length);
        return new BackupFile(metadata, archive);
    }

    private static void writeBundles(Project project, Project parts) throws IOException, InterruptedException {
        project.write("main.hcl", BUNDLE_TOPOLOGY);
        Files.write(Files.createDirectories(parts.file("docker")).resolve("dockerd"), DOCKERD);
        Path engine = parts.file("docker-28.5.2.tgz");
        Tar.run("-czf", engine.toString(), "-C", parts.directory().toString(), "docker");
        parts.write("debs/docker.io_20.10.24+dfsg1-1_amd64.deb", "engine");
        Path image = writeImage(parts);
        LocalPrograms docker = new LocalPrograms(
                command -> {
                    if (command.get(1).equals("save")) {
                        Files.copy(image, Path.of(command.get(3)));
                    }
                    return new CommandResult(0, "linux/amd64", "");
                },
                _ -> {});
        TreeSet<String> images = new TreeSet<>(List.of("shop:1"));
        new BundleBuilder(
                        project.file("archive.skepbundle"),
                        new BundleBuilder.EngineSelection.Archive(engine),
                        images,
                        Optional.empty())
                .build(docker);
        new BundleBuilder(
                        project.file("packages.skepbundle"),
                        new BundleBuilder.EngineSelection.Packages(parts.file("debs")),
                        images,
                        Optional.empty())
                .build(docker);
    }

    /** Writes an image without layers in the layout of {@code docker save}. */
    private static Path writeImage(Project parts) throws IOException, InterruptedException {
        String config = "{\"architecture\":\"amd64\",\"os\":\"linux\",\"rootfs\":{\"diff_ids\":[]}}";
        String name = sha256(config.getBytes(UTF_8)) + ".json";
        parts.write(name, config);
        parts.write("manifest.json", "[{\"Config\":\"" + name + "\",\"RepoTags\":[\"shop:1\"],\"Layers\":[]}]");
        Path image = parts.file("image.tar");
        Tar.run("-cf", image.toString(), "-C", parts.directory().toString(), name, "manifest.json");
        return image;
    }

    private static String sha256(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
