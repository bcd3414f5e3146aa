package io.skep.cli.lsp.check;

import io.skep.cli.context.CommandContext;
import io.skep.plans.core.config.files.TopologyFiles;
import io.skep.plans.core.config.load.TopologyReader;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.text.Inspection;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the directory to validate for an open file: the topology or module that the file is part of, and the topology
 * that calls such a module. Call its methods inside an {@link Inspection}.
 *
 * <p>A module's caller is looked for in the directories above the module, in the directories of the open files, and in
 * nearby directories of the editor's workspace.
 */
final class TopologyRoots {
    private static final int LEVELS_UP = 3;
    private static final int MAX_CANDIDATES = 500;

    private final CommandContext context;
    private final Map<Path, Optional<Path>> callers = new HashMap<>();
    private volatile List<Path> workspace = List.of();

    TopologyRoots(CommandContext context) {
        this.context = context;
    }

    void setWorkspace(List<Path> folders) {
        workspace = List.copyOf(folders);
    }

    /**
     * Clears the cache of callers. They are cached because a search parses several topologies, which is too slow for
     * every keystroke.
     */
    void forget() {
        callers.clear();
    }

    /**
     * Returns the directory of the topology or module that a file is part of. A source file must be directly in that
     * directory. Any other file, such as a template or a test, may be in a subdirectory.
     */
    Optional<Path> homeOf(Path file) {
        boolean isSource = TopologyFiles.mayBeSource(file) && !file.toString().endsWith(".skeptest.hcl");
        return ancestors(file)
                .limit(isSource ? 1 : LEVELS_UP)
                .filter(this::isRecognized)
                .findFirst();
    }

    /** Returns the outermost topology that calls the module in a directory. */
    Optional<Path> callerOf(Path module, Collection<Path> openFiles) {
        return callers.computeIfAbsent(module, _ -> {
            Map<Path, Set<Path>> called = new HashMap<>();
            candidates(module, openFiles).stream()
                    .filter(candidate -> !candidate.equals(module) && isRecognized(candidate))
                    .forEach(candidate -> called.put(candidate, directoriesReadBy(candidate)));
            // Of several callers, take the one that reads the most directories as the outermost.
            return called.entrySet().stream()
                    .filter(entry -> entry.getValue().contains(module))
                    .min(Comparator.comparingInt((Map.Entry<Path, Set<Path>> entry) ->
                                    -entry.getValue().size())
                            .thenComparing(Map.Entry::getKey))
                    .map(Map.Entry::getKey);
        });
    }

    private Set<Path> candidates(Path module, Collection<Path> openFiles) {
        Set<Path> candidates = new LinkedHashSet<>();
        openFiles.forEach(file -> candidates.add(file.resolveSibling("")));
        ancestors(module).limit(LEVELS_UP).forEach(ancestor -> {
            candidates.add(ancestor);
            if (workspace.stream().anyMatch(ancestor::startsWith)) {
                subdirectories(ancestor).stream()
                        .flatMap(child -> Stream.concat(Stream.of(child), subdirectories(child).stream()))
                        .limit(MAX_CANDIDATES)
                        .forEach(candidates::add);
            }
        });
        return candidates;
    }

    private Set<Path> directoriesReadBy(Path topology) {
        TopologyReader reader = new TopologyReader(context.components().get().blocks(), Map.of(), new Diagnostics());
        reader.readModules(topology);
        return Set.copyOf(reader.files().stream()
                .map(file -> topology.resolve(file.name()).normalize().resolveSibling(""))
                .toList());
    }

    private boolean isRecognized(Path directory) {
        return new TopologyFiles(context.components().get().blocks(), new ArrayList<>(), new Diagnostics())
                .isRecognized(directory);
    }

    private static Stream<Path> ancestors(Path path) {
        return Stream.iterate(path.getParent(), Objects::nonNull, Path::getParent);
    }

    private static List<Path> subdirectories(Path directory) {
        List<Path> found = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory, "[!.]*")) {
            entries.forEach(found::add);
        } catch (IOException | DirectoryIteratorException _) {
            // A topology that cannot be read cannot be checked either.
            return List.of();
        }
        found.removeIf(entry -> entry.endsWith("node_modules") || !Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS));
        return found;
    }
}
