package io.skep.drivers.vm;

import io.skep.drivers.HostTag;
import io.skep.plans.apply.Ownership;
import io.skep.plans.core.format.AtomicFile;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.codec.JsonEncoder;
import io.skep.plans.local.LocalDirectory;
import io.skep.plans.resource.Address;
import io.skep.plans.text.eval.function.JsonDecoder;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A local directory that represents one machine, for drivers that have no other place to record it. The machine's owner
 * and the driver's other metadata are in a file that only the user can read. That file is created first and deleted
 * last, so that anything a killed run leaves behind can be identified. Methods throw {@link UserError} if the directory
 * cannot be read or written.
 *
 * @param marks the stored metadata; empty if skep did not create the directory
 */
public record MachineDirectory(Path path, Entries marks) {

    private static final String FILE = "skep.json";

    /** The temporary name of the metadata file before it is renamed into place. */
    private static final String HALF = "." + FILE + ".new";

    private static final String TOPOLOGY = "topology";
    private static final String LINEAGE = "lineage";
    private static final String ADDRESS = "address";
    private static final String NAME = "name";

    /** Reads a directory's metadata. */
    public static MachineDirectory read(Path path) {
        Path file = path.resolve(FILE);
        try {
            return new MachineDirectory(
                    path, JsonDecoder.value(Files.readString(file)) instanceof Entries marks ? marks : Entries.NONE);
        } catch (NoSuchFileException unmarked) {
            // Another process may be removing the file, so checking for it first would not help.
            return new MachineDirectory(path, Entries.NONE);
        } catch (IOException failed) {
            throw new UserError("Cannot read " + file + ": " + failed.getMessage(), failed);
        }
    }

    /** Returns all machine directories in a parent directory, across all topologies. */
    public static List<MachineDirectory> in(Path home) {
        if (!Files.isDirectory(home)) {
            return List.of();
        }
        try (Stream<Path> folders = Files.list(home)) {
            return folders.filter(Files::isDirectory)
                    .sorted()
                    .map(MachineDirectory::read)
                    .filter(folder -> folder.tag().isPresent())
                    .toList();
        } catch (IOException failed) {
            throw new UserError("Cannot read " + home + ": " + failed.getMessage(), failed);
        }
    }

    /**
     * Returns whether an existing directory represents no machine, because the machine was removed or the run was
     * killed before creating it.
     */
    public static boolean isEmpty(Path path) {
        try (Stream<Path> files = Files.list(path)) {
            return files.allMatch(file -> file.endsWith(HALF));
        } catch (IOException failed) {
            throw new UserError("Cannot read " + path + ": " + failed.getMessage(), failed);
        }
    }

    /** Creates the directory of a new machine and saves its metadata. */
    public static MachineDirectory make(Path path, HostTag tag, Entries more) {
        try {
            Files.createDirectories(path);
            AtomicFile.forceFolderOf(path);
        } catch (IOException failed) {
            throw new UserError("Cannot create " + path + ": " + failed.getMessage(), failed);
        }
        return new MachineDirectory(path, Entries.NONE)
                .marked(more.with(TOPOLOGY, Values.text(tag.owner().topology()))
                        .with(LINEAGE, Values.text(tag.owner().lineage()))
                        .with(ADDRESS, Values.text(tag.address().toString()))
                        .with(NAME, Values.text(tag.name())));
    }

    /** Saves additional metadata and returns the updated directory. */
    public MachineDirectory marked(Entries more) {
        MachineDirectory changed = new MachineDirectory(path, marks.overlaidWith(more));
        AtomicFile.write(path.resolve(FILE), JsonEncoder.of(changed.marks).getBytes(StandardCharsets.UTF_8));
        return changed;
    }

    /**
     * Deletes the directory's contents, the metadata file last. Files may disappear concurrently, such as those of a
     * machine that has just exited.
     */
    public void empty() {
        Path record = path.resolve(FILE);
        try (Stream<Path> files = Files.list(path)) {
            for (Path file : files.filter(each -> !each.equals(record)).toList()) {
                LocalDirectory.remove(file);
            }
            Files.deleteIfExists(record);
        } catch (IOException failed) {
            throw new UserError("Cannot empty " + path + ": " + failed.getMessage(), failed);
        }
    }

    /** Returns the host tag, or empty if skep did not create the directory. */
    public Optional<HostTag> tag() {
        if (mark(NAME).isEmpty()) {
            return Optional.empty();
        }
        Ownership owner = new Ownership(mark(TOPOLOGY), mark(LINEAGE));
        return Optional.of(new HostTag(owner, Address.parse(mark(ADDRESS)), mark(NAME)));
    }

    /** Returns the directory's name. */
    public String name() {
        return path.getFileName().toString();
    }

    /** Returns the metadata value for a key, or an empty string if it is missing or not a string. */
    public String mark(String key) {
        return Values.textOf(marks, key).orElse("");
    }
}
