package io.skep.provision.ssh;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;

/**
 * The file system of one machine. Paths use that machine's syntax, and relative paths start at the user's initial
 * directory. Not thread-safe.
 */
public interface FileTree {

    /**
     * A file or a directory.
     *
     * @param name the last element of the path
     * @param size the size in bytes, or 0 for a directory
     * @param mode the permission bits, such as octal 644
     */
    record Entry(String name, boolean isDirectory, long size, int mode) {}

    /** Returns the entry at a path, following symbolic links, or empty if there is none. */
    Optional<Entry> stat(String path) throws IOException;

    /**
     * Lists a directory, sorted by name. Follows symbolic links and omits anything that is not a regular file or a
     * directory.
     */
    List<Entry> list(String directory) throws IOException;

    /** Opens a file for reading. The caller must close the stream. */
    InputStream read(String path) throws IOException;

    /**
     * Creates or truncates a file for writing. The caller must close the stream; the write is confirmed only when
     * closing succeeds.
     */
    OutputStream write(String path, int mode) throws IOException;

    /** Creates a directory whose parent already exists. */
    void createDirectory(String directory, int mode) throws IOException;
}
