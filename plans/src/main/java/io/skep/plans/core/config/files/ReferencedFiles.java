package io.skep.plans.core.config.files;

import io.skep.plans.text.Inspection;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.UserFiles;
import io.skep.plans.topology.Beside;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Reads the files that blocks refer to, such as Compose files, relative to the topology's directory. */
public final class ReferencedFiles implements Beside {

    /**
     * The prefix of these documents' names in a saved plan. It distinguishes them from the source files of the topology
     * and its modules, whose names never have it.
     */
    private static final String NAME_PREFIX = "./";

    private final Path directory;
    private final Map<String, String> environment;
    private final List<SourceFile> loadedFiles;
    private final SortedMap<String, SourceFile> documents = new TreeMap<>();
    private final Set<Path> read = ConcurrentHashMap.newKeySet();
    private List<Path> secretFiles = List.of();

    /**
     * Creates a reader for the given directory.
     *
     * @param loadedFiles the list that loaded documents are added to, so that diagnostics can quote them
     */
    public ReferencedFiles(Path directory, Map<String, String> environment, List<SourceFile> loadedFiles) {
        this.directory = directory;
        this.environment = Map.copyOf(environment);
        this.loadedFiles = loadedFiles;
    }

    /** Sets the {@link #secretFiles}, and returns this reader. */
    public ReferencedFiles withSecretFiles(List<Path> files) {
        secretFiles = List.copyOf(files);
        return this;
    }

    @Override
    public List<Path> secretFiles() {
        return secretFiles;
    }

    @Override
    public SourceFile document(String path) throws IOException {
        SourceFile cached = documents.get(path);
        if (cached != null) {
            return cached;
        }
        SourceFile document = new SourceFile(path, UserFiles.readText(directory.resolve(path)));
        documents.put(path, document);
        loadedFiles.add(document);
        return document;
    }

    @Override
    public byte[] bytes(String path) throws IOException {
        noteRead(directory.resolve(path));
        return UserFiles.readBytes(directory.resolve(path));
    }

    /** Adds a file to the {@link #filesRead}. */
    public void noteRead(Path file) {
        read.add(file);
    }

    /** Returns the files that the topology has been made from so far: its sources, and what its blocks and functions have read. */
    public List<Path> filesRead() {
        return Stream.concat(loadedFiles.stream().map(source -> directory.resolve(source.name())), read.stream())
                .distinct()
                .toList();
    }

    @Override
    public Path path(String relativePath) {
        return Inspection.dependOn(
                directory.resolve(relativePath).toAbsolutePath().normalize());
    }

    @Override
    public Map<String, String> environment() {
        return environment;
    }

    /** Returns the text of the documents read so far, keyed by their names in a saved plan. */
    public SortedMap<String, String> sources() {
        TreeMap<String, String> sources = new TreeMap<>();
        documents.forEach((path, document) -> sources.put(NAME_PREFIX + path, document.text()));
        return Collections.unmodifiableSortedMap(sources);
    }
}
