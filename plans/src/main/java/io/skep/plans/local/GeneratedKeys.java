package io.skep.plans.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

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

    /** The file for the unlock key of an autolocked swarm. */
    public static final String UNLOCK_KEY = SSH + "/swarm_unlock_key";

    private static final String DATA_DIRECTORY = ".skep";
    private static final String SSH_SUFFIX = "_ed25519";
    private static final Pattern RETIRED = Pattern.compile("\\.retired-(\\d{1,9})" + SSH_SUFFIX + "$");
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

    /** Returns the private key files that drivers log in with, as absolute paths. */
    public static List<Path> currentSshKeys(Path dataDirectory) {
        return LocalDirectory.childrenIfExists(
                        dataDirectory.resolve(SSH).toAbsolutePath().normalize())
                .stream()
                .filter(file -> file.toString().endsWith(SSH_SUFFIX) && retirementOf(file) == 0)
                .toList();
    }

    /** Returns the earlier keys of a generated key's file, newest first. A host that has missed a rotation accepts one of them. */
    public static List<Path> retiredSshKeys(Path key) {
        return key.toString().endsWith(SSH_SUFFIX) && key.resolveSibling("").endsWith(SSH)
                ? LocalDirectory.childrenIfExists(key.resolveSibling("")).stream()
                        .filter(file -> file.equals(retiredFile(key, retirementOf(file))))
                        .sorted(Comparator.comparingInt(GeneratedKeys::retirementOf)
                                .reversed())
                        .toList()
                : List.of();
    }

    /** Returns the file to which the next rotation copies a key. */
    public static Path nextRetiredSshKey(Path key) {
        return retiredFile(
                key,
                retiredSshKeys(key).stream()
                                .mapToInt(GeneratedKeys::retirementOf)
                                .max()
                                .orElse(0)
                        + 1);
    }

    private static Path retiredFile(Path key, int number) {
        String name = key.getFileName().toString();
        return key.resolveSibling(
                name.substring(0, name.length() - SSH_SUFFIX.length()) + ".retired-" + number + SSH_SUFFIX);
    }

    /** Returns the number in a retired key's name, or 0 for any other file. */
    private static int retirementOf(Path file) {
        Matcher retired = RETIRED.matcher(file.toString());
        return retired.find() ? Integer.parseInt(retired.group(1)) : 0;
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
