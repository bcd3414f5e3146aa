package io.skep.cli.machine.store;

import io.skep.cli.machine.args.MachineError;
import io.skep.plans.core.format.AtomicFile;
import io.skep.plans.local.LocalDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/**
 * Docker Machine's storage directory, called the store. {@code machines/NAME/} holds each machine's {@code config.json}
 * and other files, and {@code certs/} holds the shared certificates. Files are replaced atomically, so a killed run
 * leaves either the old or the new version.
 *
 * @param root the absolute path of the store, {@code ~/.docker/machine} by default
 */
public record MachineStore(Path root) {

    /** The version of {@code config.json} that skep reads and writes. */
    static final int CONFIG_VERSION = 3;

    /** Returns the names of all machines in alphabetical order. */
    public List<String> names() {
        return LocalDirectory.subdirectoryNames(machinesDirectory()).stream()
                .filter(name -> !name.startsWith("."))
                .toList();
    }

    /** Returns whether a machine with this name exists. */
    public boolean exists(String name) {
        try {
            return !name.isEmpty()
                    && !name.startsWith(".")
                    && !name.contains("/")
                    && Files.isDirectory(directory(name));
        } catch (InvalidPathException e) {
            return false;
        }
    }

    /** Loads a machine's config. Fails if the machine does not exist or its file cannot be read. */
    public MachineConfig load(String name) {
        if (!exists(name)) {
            throw MachineError.failed(
                    "Docker machine \"" + name + "\" does not exist. Use \"docker-machine ls\" to list"
                            + " machines. Use \"docker-machine create\" to add a new one.");
        }
        Path file = directory(name).resolve("config.json");
        try {
            return new MachineConfig(name, migrate(GoJson.parseObject(Files.readString(file)), file));
        } catch (JacksonException e) {
            throw MachineError.failed(
                    "Error loading host \"" + name + "\": " + file + " is not JSON: " + e.getOriginalMessage());
        } catch (IOException e) {
            String reason = switch (e) {
                case NoSuchFileException _ -> "no such file or directory";
                case AccessDeniedException _ -> "permission denied";
                case CharacterCodingException _ -> "not valid UTF-8";
                default -> String.valueOf(e.getMessage());
            };
            throw MachineError.failed("Error loading host \"" + name + "\": open " + file + ": " + reason);
        }
    }

    /** Writes a machine's {@code config.json}. */
    public void save(MachineConfig machine) {
        write(directory(machine.name()).resolve("config.json"), GoJson.pretty(machine.document()));
    }

    /** Atomically writes a file in the store, and makes it readable only by its owner. */
    public void write(Path file, String text) {
        createParentDirectory(file);
        AtomicFile.write(file, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Copies a user's SSH key into the store. */
    public void importKey(Path from, Path to) {
        try {
            write(to, Files.readString(from));
        } catch (IOException e) {
            throw new UncheckedIOException("unable to copy ssh key " + from, e);
        }
    }

    /** Creates the file's parent directory, accessible only to its owner. */
    private void createParentDirectory(Path file) {
        Path directory = Objects.requireNonNull(file.getParent(), "the file must have a parent directory");
        try {
            Files.createDirectories(root);
            Files.createDirectories(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }

    /** Deletes a machine's directory from the store. */
    public void remove(String name) {
        try {
            LocalDirectory.deleteRecursively(directory(name));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot remove " + directory(name), e);
        }
    }

    /** Returns the directory that contains all machines. */
    public Path machinesDirectory() {
        return root.resolve("machines");
    }

    /** Returns the directory that contains a machine's files. */
    public Path directory(String name) {
        return machinesDirectory().resolve(name);
    }

    /** Returns the directory that contains the certificate authority and the client certificate. */
    public Path certificateDirectory() {
        return root.resolve("certs");
    }

    /** Returns the lock file that guards the creation of certificates, after creating its directory. */
    public Path certificatesLock() {
        Path lock = certificateDirectory().resolve(".lock");
        createParentDirectory(lock);
        return lock;
    }

    /**
     * Returns the document with its paths pointing into this store, even if the machine's directory was copied from
     * another store. Fails unless the config version is 3.
     */
    private Map<String, @Nullable Object> migrate(Map<String, @Nullable Object> document, Path file) {
        int version = document.get("ConfigVersion") instanceof Number number ? number.intValue() : 0;
        if (version > CONFIG_VERSION) {
            throw MachineError.failed("Error loading host: " + file + " has config version " + version
                    + ", but this version of skep supports only up to version " + CONFIG_VERSION
                    + ". Use a newer version of skep.");
        }
        if (version < CONFIG_VERSION) {
            throw MachineError.failed("Error loading host: " + file + " has config version " + version
                    + ". Run any docker-machine 0.16 command on this machine once to migrate it to version "
                    + CONFIG_VERSION + ".");
        }
        Object storedRoot = document.get("Driver") instanceof Map<?, ?> driver ? driver.get("StorePath") : null;
        String newRoot = root.toString();
        if (!(storedRoot instanceof String oldRoot) || oldRoot.isEmpty() || oldRoot.equals(newRoot)) {
            return document;
        }
        return rebase(document, oldRoot, newRoot);
    }

    private static Map<String, @Nullable Object> rebase(Map<?, ?> map, String oldRoot, String newRoot) {
        Map<String, @Nullable Object> rebased = new LinkedHashMap<>();
        map.forEach((name, value) -> rebased.put(String.valueOf(name), rebaseValue(value, oldRoot, newRoot)));
        return rebased;
    }

    private static @Nullable Object rebaseValue(@Nullable Object value, String oldRoot, String newRoot) {
        return switch (value) {
            case Map<?, ?> map -> rebase(map, oldRoot, newRoot);
            case List<?> list ->
                list.stream()
                        .map(element -> rebaseValue(element, oldRoot, newRoot))
                        .toList();
            case String path
            when path.equals(oldRoot) || path.startsWith(oldRoot + "/") -> newRoot + path.substring(oldRoot.length());
            case null, default -> value;
        };
    }
}
