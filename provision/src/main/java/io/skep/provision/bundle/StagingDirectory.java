package io.skep.provision.bundle;

import io.skep.plans.local.LocalDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A folder for what is fetched before it is packed, gone when it is closed. It always has the same name, so that the next run removes what a killed one
 * left. Used by one thread.
 */
record StagingDirectory(Path path) implements AutoCloseable {

    /** Makes it, empty. */
    static StagingDirectory anew(Path path) throws IOException {
        LocalDirectory.remove(path);
        return new StagingDirectory(Files.createDirectory(path));
    }

    @Override
    public void close() throws IOException {
        LocalDirectory.remove(path);
    }
}
