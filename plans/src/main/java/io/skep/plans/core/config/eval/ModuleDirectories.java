package io.skep.plans.core.config.eval;

import io.skep.plans.core.config.blocks.Declarations;
import io.skep.plans.text.SourceFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Loads and caches module source directories, so that each is read once however many modules use it. A directory is
 * identified by its path relative to the topology's directory, such as {@code modules/shop} or {@code ../shared}. The
 * topology's own directory is the empty string.
 */
public final class ModuleDirectories {

    private final Function<String, List<SourceFile>> finding;
    private final Function<List<SourceFile>, Declarations> reading;
    private final Map<String, Optional<Declarations>> read = new TreeMap<>();
    private final List<SourceFile> sources = new ArrayList<>();

    /**
     * Creates an empty cache.
     *
     * @param finding returns the source files of a directory, with names prefixed by its path, or none if the directory
     *     does not exist
     */
    public ModuleDirectories(Function<String, List<SourceFile>> finding, Function<List<SourceFile>, Declarations> reading) {
        this.finding = finding;
        this.reading = reading;
    }

    /** Returns the declarations of a directory, or empty if it contains no topology files. */
    Optional<Declarations> declarations(String folder) {
        Optional<Declarations> known = read.get(folder);
        if (known == null) {
            List<SourceFile> documents = finding.apply(folder);
            sources.addAll(documents);
            known = documents.isEmpty() ? Optional.empty() : Optional.of(reading.apply(documents));
            read.put(folder, known);
        }
        return known;
    }

    /** Returns the source files of all directories read so far. */
    List<SourceFile> sources() {
        return List.copyOf(sources);
    }
}
