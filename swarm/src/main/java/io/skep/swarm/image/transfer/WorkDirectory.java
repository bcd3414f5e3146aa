package io.skep.swarm.image.transfer;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.format.Sha256;
import io.skep.plans.failure.NextStep;
import io.skep.plans.local.LocalDirectory;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.image.ImageName;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;

/**
 * A private temporary directory beside an engine, and one on this machine. For the local engine they are the same. The
 * name follows from the work, so a resumed step removes what a killed one left behind.
 */
record WorkDirectory(EngineLocation location, Connection connection, Path local, String path) implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofHours(2);

    /** A download is held in memory and has a time limit, so a large file travels in parts. */
    private static final String PART_SIZE = "4m";

    static WorkDirectory create(ApplyContext context, EngineLocation location, String purpose, ImageName image)
            throws IOException, RemoteException, InterruptedException {
        String name = purpose + "-" + Sha256.hex(image.repository()).substring(0, 12) + "-" + image.tag();
        Path local = context.dataDirectory().resolve("images").resolve(name).toAbsolutePath();
        LocalDirectory.deleteRecursively(local);
        Files.createDirectories(local.getParent());
        Files.createDirectory(
                local, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        boolean isLocal = location.equals(EngineLocation.LOCAL);
        WorkDirectory directory = new WorkDirectory(
                location,
                location.connect(context),
                local,
                isLocal ? local.toString() : "/var/lib/skep/images/" + name);
        if (!isLocal) {
            directory.require(Command.mutating("rm", "-rf", directory.path)
                    .and(Command.mutating("mkdir", "-p", "-m", "0700", directory.path)));
        }
        return directory;
    }

    boolean isLocal() {
        return location.equals(EngineLocation.LOCAL);
    }

    /** Runs a shell script in the directory, and returns its output. */
    String run(String script, String... args) throws RemoteException, InterruptedException {
        List<String> words = new ArrayList<>(List.of("sh", "-ec", "cd \"$0\"; " + script, path));
        words.addAll(List.of(args));
        return require(Command.mutating(words.toArray(String[]::new)).withTimeout(TIMEOUT));
    }

    private String require(Command command) throws RemoteException, InterruptedException {
        CommandResult result = connection.run(command);
        return result.requireSuccess(location.label() + ": cannot prepare an image in " + path);
    }

    /** Returns the content of a small file. */
    byte[] read(String name) throws RemoteException, InterruptedException {
        return connection
                .download(path + "/" + name)
                .orElseThrow(
                        () -> new RemoteException(location.label() + ": " + path + "/" + name + " is missing", false)
                                .advising(NextStep.manual("Check that nothing else deletes files in " + path
                                        + ". The next apply prepares the image again.")));
    }

    /** Returns a file of any size on this machine. A host's file is downloaded once. */
    synchronized Path fetch(String name) throws IOException, RemoteException, InterruptedException {
        if (isLocal()) {
            return local.resolve(name);
        }
        Path copy = local.resolve(Sha256.hex(name));
        if (!Files.exists(copy)) {
            String parts =
                    run("rm -f part.*; gzip -1 <\"$1\" | split -a 4 -b " + PART_SIZE + " - part.; ls part.*", name);
            Path compressed = local.resolve("download.gz");
            try (OutputStream out = Files.newOutputStream(compressed)) {
                for (String part : parts.lines().toList()) {
                    out.write(read(part));
                }
            }
            Path partial = local.resolve("download");
            try (InputStream in = new GZIPInputStream(Files.newInputStream(compressed), 1 << 16)) {
                Files.copy(in, partial, StandardCopyOption.REPLACE_EXISTING);
            }
            Files.move(partial, copy);
        }
        return copy;
    }

    @Override
    public void close() throws IOException, RemoteException {
        try {
            // A packed context may contain read-only directories.
            String script = "chmod -R u+w \"$0\"; rm -rf \"$0\"";
            require(Command.mutating("sh", "-c", script, path));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            LocalDirectory.deleteRecursively(local);
        }
    }
}
