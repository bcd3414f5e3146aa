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
 * A folder of this computer that stands for one machine, for drivers that have nobody else to remember it: whose it is, and whatever its driver
 * writes besides, is in a file there that its owner alone may read. That file is the first of the folder and the last, so that whatever a kill
 * leaves is known for what it is. An {@link UserError} tells of folders that cannot be read or written.
 *
 * @param marks all that is written; none in a folder that skep did not make
 */
public record MachineDirectory(Path path, Entries marks) {

    private static final String FILE = "skep.json";

    /** The name under which the file is written before it takes its own. */
    private static final String HALF = "." + FILE + ".new";

    private static final String TOPOLOGY = "topology";
    private static final String LINEAGE = "lineage";
    private static final String ADDRESS = "address";
    private static final String NAME = "name";

    /** A folder as it is. */
    public static MachineDirectory read(Path path) {
        Path file = path.resolve(FILE);
        try {
            return new MachineDirectory(
                    path, JsonDecoder.value(Files.readString(file)) instanceof Entries marks ? marks : Entries.NONE);
        } catch (NoSuchFileException unmarked) {
            // Others may be removing it at this moment, so it is no use to ask first whether it is there.
            return new MachineDirectory(path, Entries.NONE);
        } catch (IOException failed) {
            throw new UserError("Cannot read " + file + ": " + failed.getMessage(), failed);
        }
    }

    /** Those of all machines whose folders are in another, whatever topology they belong to. */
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

    /** Whether a folder that is there stands for nothing: its machine was removed, or a kill came before there was any. */
    public static boolean isEmpty(Path path) {
        try (Stream<Path> files = Files.list(path)) {
            return files.allMatch(file -> file.endsWith(HALF));
        } catch (IOException failed) {
            throw new UserError("Cannot read " + path + ": " + failed.getMessage(), failed);
        }
    }

    /** The folder of a new machine, written down. */
    public static MachineDirectory make(Path path, HostTag tag, Entries more) {
        try {
            Files.createDirectories(path);
            AtomicFile.forceFolderOf(path);
        } catch (IOException failed) {
            throw new UserError("Cannot make " + path + ": " + failed.getMessage(), failed);
        }
        return new MachineDirectory(path, Entries.NONE)
                .marked(more.with(TOPOLOGY, Values.text(tag.owner().topology()))
                        .with(LINEAGE, Values.text(tag.owner().lineage()))
                        .with(ADDRESS, Values.text(tag.address().toString()))
                        .with(NAME, Values.text(tag.name())));
    }

    /** The same with more marks, written down. */
    public MachineDirectory marked(Entries more) {
        MachineDirectory changed = new MachineDirectory(path, marks.overlaidWith(more));
        AtomicFile.write(path.resolve(FILE), JsonEncoder.of(changed.marks).getBytes(StandardCharsets.UTF_8));
        return changed;
    }

    /** Removes all that is in it, the marks last. Files may go by themselves meanwhile, as those of a machine that just ended do. */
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

    /** Whose it is; empty where skep did not make it. */
    public Optional<HostTag> tag() {
        if (mark(NAME).isEmpty()) {
            return Optional.empty();
        }
        Ownership owner = new Ownership(mark(TOPOLOGY), mark(LINEAGE));
        return Optional.of(new HostTag(owner, Address.parse(mark(ADDRESS)), mark(NAME)));
    }

    /** The folder's own name. */
    public String name() {
        return path.getFileName().toString();
    }

    /** What is written under a key; nothing where that is no text. */
    public String mark(String key) {
        return Values.textOf(marks, key).orElse("");
    }
}
