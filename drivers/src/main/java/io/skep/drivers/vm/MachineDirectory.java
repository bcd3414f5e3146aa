package io.skep.drivers.vm;

import io.skep.drivers.HostTag;
import io.skep.plans.core.format.AtomicFile;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.codec.JsonEncoder;
import io.skep.plans.local.LocalDirectory;
import io.skep.plans.text.UserFiles;
import io.skep.plans.text.eval.function.decoder.JsonDecoder;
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
 * @param metadata the stored metadata; empty if skep did not create the directory
 */
public record MachineDirectory(Path path, Entries metadata) {

    private static final String METADATA_FILE = "skep.json";

    /** The temporary name of the metadata file before it is renamed into place. */
    private static final String TEMPORARY_FILE = "." + METADATA_FILE + ".new";

    /** Reads a directory's metadata. */
    public static MachineDirectory read(Path path) {
        Path file = path.resolve(METADATA_FILE);
        try {
            return new MachineDirectory(
                    path,
                    JsonDecoder.decode(Files.readString(file)) instanceof Entries metadata ? metadata : Entries.NONE);
        } catch (NoSuchFileException e) {
            // Another process may be removing the file, so checking for it first would not help.
            return new MachineDirectory(path, Entries.NONE);
        } catch (IOException e) {
            throw new UserError("Cannot read " + file + ": " + UserFiles.reason(e), e);
        }
    }

    /** Returns all machine directories in a parent directory, across all topologies. */
    public static List<MachineDirectory> listAll(Path parent) {
        if (!Files.isDirectory(parent)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(parent)) {
            return entries.filter(Files::isDirectory)
                    .sorted()
                    .map(MachineDirectory::read)
                    .filter(directory -> directory.tag().isPresent())
                    .toList();
        } catch (IOException e) {
            throw new UserError("Cannot read " + parent + ": " + UserFiles.reason(e), e);
        }
    }

    /**
     * Returns whether an existing directory represents no machine, because the machine was removed or the run was
     * killed before creating it.
     */
    public static boolean isEmpty(Path path) {
        try (Stream<Path> files = Files.list(path)) {
            return files.allMatch(file -> file.endsWith(TEMPORARY_FILE));
        } catch (IOException e) {
            throw new UserError("Cannot read " + path + ": " + UserFiles.reason(e), e);
        }
    }

    /** Creates the directory of a new machine and saves its metadata. */
    public static MachineDirectory create(Path path, HostTag tag, Entries extraMetadata) {
        try {
            Files.createDirectories(path);
            AtomicFile.syncParentDirectory(path);
        } catch (IOException e) {
            throw new UserError("Cannot create " + path + ": " + e.getMessage(), e);
        }
        return new MachineDirectory(path, Entries.NONE)
                .saveMetadata(extraMetadata.overlaidWith(LocalVms.StoredTag.encode(tag)));
    }

    /** Saves additional metadata and returns the updated directory. */
    public MachineDirectory saveMetadata(Entries extraMetadata) {
        MachineDirectory changed = new MachineDirectory(path, metadata.overlaidWith(extraMetadata));
        AtomicFile.write(
                path.resolve(METADATA_FILE),
                JsonEncoder.encode(changed.metadata).getBytes(StandardCharsets.UTF_8));
        return changed;
    }

    /**
     * Deletes the directory's contents, the metadata file last. Files may disappear concurrently, such as those of a
     * machine that has just exited.
     */
    public void clear() {
        Path metadataFile = path.resolve(METADATA_FILE);
        try (Stream<Path> files = Files.list(path)) {
            for (Path file : files.filter(entry -> !entry.equals(metadataFile)).toList()) {
                LocalDirectory.deleteRecursively(file);
            }
            Files.deleteIfExists(metadataFile);
        } catch (IOException e) {
            throw new UserError("Cannot empty " + path + ": " + e.getMessage(), e);
        }
    }

    /** Returns the host tag, or empty if skep did not create the directory. */
    public Optional<HostTag> tag() {
        return LocalVms.StoredTag.decode(metadata);
    }

    /** Returns the directory's name. */
    public String name() {
        return path.getFileName().toString();
    }

    /** Returns the metadata value for a key, or an empty string if it is missing or not a string. */
    public String metadataValue(String key) {
        return Values.textOf(metadata, key).orElse("");
    }
}
