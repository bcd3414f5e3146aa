package io.skep.swarm.cluster;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.format.AtomicFile;
import io.skep.plans.local.GeneratedKeys;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.RetryPolicy;
import io.skep.swarm.manager.settings.Rotation;
import io.skep.swarm.manager.settings.SwarmSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The copy of an autolocked swarm's unlock key that skep keeps with its other keys, and so also in an encrypted state's backend. Without
 * a copy, the swarm is lost when all managers restart.
 */
public record StoredUnlockKey(Path dataDirectory) {

    private Path file() {
        return dataDirectory.resolve(GeneratedKeys.UNLOCK_KEY);
    }

    public boolean exists() {
        return Files.exists(file());
    }

    public Optional<String> read() {
        try {
            return exists() ? Optional.of(Files.readString(file()).strip()) : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + file() + ": " + e.getMessage(), e);
        }
    }

    /** Stores a key durably. An empty one, as a swarm without autolock has, deletes the copy. */
    void write(String key) {
        Path directory = file().resolveSibling("");
        try {
            if (!key.isEmpty()) {
                Files.createDirectories(directory);
                AtomicFile.write(file(), (key + "\n").getBytes(StandardCharsets.US_ASCII));
                GeneratedKeys.upload(dataDirectory);
            } else if (Files.deleteIfExists(file()) && isEmpty(directory)) {
                Files.delete(directory);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot write " + file() + ": " + e.getMessage(), e);
        }
    }

    private static boolean isEmpty(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.findAny().isEmpty();
        }
    }

    /** Brings the copy up to date after a swarm got this spec. A swarm that has nothing to do with autolock is not asked. */
    static void update(ApplyContext context, SwarmSpec spec, RetryPolicy.Probe<String, RemoteException> currentKey)
            throws RemoteException, InterruptedException {
        StoredUnlockKey copy = new StoredUnlockKey(context.dataDirectory());
        if (spec.autolock().is(true) || spec.rotate().known().containsKey(Rotation.UNLOCK_KEY) || copy.exists()) {
            copy.write(currentKey.run());
        }
    }
}
