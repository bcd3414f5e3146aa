package io.skep.cli.machine.store;

import io.skep.cli.machine.args.MachineError;
import io.skep.plans.core.format.AtomicFile;
import io.skep.plans.local.LocalDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;

/**
 * Docker Machine's store: {@code machines/NAME/config.json} and what lies beside it, {@code certs/}. A file is replaced in one go, so that
 * a killed run leaves the old one or the new one.
 *
 * @param root {@code ~/.docker/machine} where nothing else was asked for; absolute
 */
public record MachineStore(Path root) {

    /** The version of {@code config.json} that is read and written. */
    static final int VERSION = 3;

    /** The names of all machines there are, in alphabetical order. */
    public List<String> names() {
        if (!Files.isDirectory(machines())) {
            return List.of();
        }
        try (Stream<Path> folders = Files.list(machines())) {
            return folders.filter(Files::isDirectory)
                    .map(folder -> folder.getFileName().toString())
                    .filter(name -> !name.startsWith("."))
                    .sorted()
                    .toList();
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot read " + machines(), failed);
        }
    }

    /** Whether there is a machine of this name. */
    public boolean exists(String name) {
        try {
            return !name.isEmpty() && !name.startsWith(".") && !name.contains("/") && Files.isDirectory(folder(name));
        } catch (InvalidPathException no) {
            return false;
        }
    }

    /** The machine of a name; fails where there is none or its file cannot be read. */
    public MachineConfig load(String name) {
        if (!exists(name)) {
            throw MachineError.failed(
                    "Docker machine \"" + name + "\" does not exist. Use \"docker-machine ls\" to list"
                            + " machines. Use \"docker-machine create\" to add a new one.");
        }
        Path file = folder(name).resolve("config.json");
        try {
            return new MachineConfig(name, MachineConfigMigration.latest(GoJson.read(Files.readString(file)), file, this));
        } catch (JacksonException broken) {
            throw MachineError.failed(
                    "Error loading host \"" + name + "\": " + file + " is not JSON: " + broken.getOriginalMessage());
        } catch (IOException unreadable) {
            throw MachineError.failed(
                    "Error loading host \"" + name + "\": open " + file + ": no such file or directory");
        }
    }

    /** Writes a machine's file. */
    public void save(MachineConfig machine) {
        write(folder(machine.name()).resolve("config.json"), GoJson.document(machine.document()));
    }

    /** Writes a file below the store that only its owner may read. */
    public void write(Path file, String text) {
        makeFolderOf(file);
        AtomicFile.write(file, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Only its owner may look into it. */
    private void makeFolderOf(Path file) {
        Path folder = Objects.requireNonNull(file.getParent(), "a file in a folder");
        try {
            Files.createDirectories(root);
            Files.createDirectories(
                    folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot write " + file, failed);
        }
    }

    /** Forgets a machine: its folder goes. */
    public void remove(String name) {
        try {
            LocalDirectory.remove(folder(name));
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot remove " + folder(name), failed);
        }
    }

    /** Where all machines are. */
    public Path machines() {
        return root.resolve("machines");
    }

    /** Where a machine's files are. */
    public Path folder(String name) {
        return machines().resolve(name);
    }

    /** Where the certificate authority and the client's certificate are. */
    public Path certificates() {
        return root.resolve("certs");
    }

    /** The file that is locked while they are made, in a folder that is there by then. */
    public Path certificatesLock() {
        Path lock = certificates().resolve(".lock");
        makeFolderOf(lock);
        return lock;
    }
}
