package io.skep.plans.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Manages the SSH and TLS keys that skep generates under {@code .skep}.
 *
 * <p>A driver that has generated a key calls {@link #upload} to save it in the state backend. Drivers, including
 * third-party ones, know only the data directory, so the running apply registers its uploader here under that
 * directory.
 */
public final class GeneratedKeys {
    /** The subdirectory for SSH keys. */
    public static final String SSH = "keys";

    /** The subdirectory for the CA and the client certificates. */
    public static final String TLS = "tls";

    private static final String DATA_DIRECTORY = ".skep";
    private static final Map<Path, Runnable> UPLOADERS = new ConcurrentHashMap<>();

    private GeneratedKeys() {}

    /** Makes {@link #upload} run this uploader until it is unregistered. */
    public static void register(Path dataDirectory, Runnable uploader) {
        UPLOADERS.put(dataDirectory, uploader);
    }

    /** Undoes {@link #register}. */
    public static void unregister(Path dataDirectory, Runnable uploader) {
        UPLOADERS.remove(dataDirectory, uploader);
    }

    /**
     * Uploads the directory's keys to the backend and waits until they are durable. Uploads nothing if the state is not
     * encrypted.
     */
    public static void upload(Path dataDirectory) {
        Runnable uploader = UPLOADERS.get(dataDirectory);
        if (uploader != null) {
            uploader.run();
        }
    }

    /** Returns whether a path is one at which skep generates an SSH key. */
    public static boolean isSshKey(Path file) {
        return file.toString().matches("(?s)(.*/)?\\.skep/(workspaces/[^/]+/)?keys/[^/]+_ed25519");
    }

    /** Explains how to get a generated SSH key that is missing. The text has no final period. */
    public static String missingKeyMessage(Path key) {
        return "SSH key " + key + " is missing. skep generated it on another machine, or it was deleted. Copy it"
                + " here, or run `skep state rekey` with a passphrase on a machine that has it: an encrypted state"
                + " carries its keys";
    }

    /** Writes a {@code .gitignore} into the {@code .skep} that contains this path. An existing one is left as it is. */
    public static void keepOutOfGit(Path path) {
        Path directory = path;
        while (directory != null && !directory.endsWith(DATA_DIRECTORY)) {
            directory = directory.getParent();
        }
        if (directory == null || !Files.isDirectory(directory) || !Files.isWritable(directory)) {
            return;
        }
        Path file = directory.resolve(".gitignore");
        try {
            if (Files.notExists(file)) {
                Files.writeString(file, "# Created by skep. This directory holds private keys.\n*\n");
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot write " + file + ": " + e.getMessage(), e);
        }
    }
}
