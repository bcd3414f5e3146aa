package io.skep.plans.topology;

import io.skep.plans.text.SourceFile;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Gives block types read-only access to the files next to a topology and to the process environment. Paths are relative
 * to the topology's directory. Used by a single thread while the topology is loaded.
 */
public interface Beside {

    /** An instance with no files and an empty environment. */
    Beside NOTHING = new Beside() {
        @Override
        public SourceFile document(String path) throws IOException {
            throw new NoSuchFileException(path);
        }

        @Override
        public byte[] bytes(String path) throws IOException {
            throw new NoSuchFileException(path);
        }

        @Override
        public Path path(String relativePath) {
            return Path.of(relativePath);
        }

        @Override
        public Map<String, String> environment() {
            return Map.of();
        }
    };

    /**
     * Reads a document that becomes part of the topology: diagnostics quote its lines, saved plans store it, and it
     * affects the topology's digest. It must therefore not contain secrets.
     */
    SourceFile document(String path) throws IOException;

    /** Returns the contents of a file. They are not stored anywhere. */
    byte[] bytes(String path) throws IOException;

    /** Resolves the path of a file. The caller is responsible for reading it and any files that it references. */
    Path path(String relativePath);

    /** Returns the files from which this run takes its variables and the state's passphrase. */
    default List<Path> secretFiles() {
        return List.of();
    }

    /** Returns the environment variables of the process. */
    Map<String, String> environment();
}
