package io.skep.provision.bundle;

import io.skep.plans.local.LocalDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A temporary directory for parts that are downloaded before they are added to a bundle. Closing it deletes it. Its
 * name is fixed so that the next run cleans up after a killed one. Not thread-safe.
 */
record StagingDirectory(Path path) implements AutoCloseable {

    /** Creates an empty directory, deleting any existing one first. */
    static StagingDirectory recreate(Path path) throws IOException {
        LocalDirectory.deleteRecursively(path);
        return new StagingDirectory(Files.createDirectory(path));
    }

    @Override
    public void close() throws IOException {
        LocalDirectory.deleteRecursively(path);
    }
}
