package io.skep.swarm.compose;

import io.skep.plans.text.SourceRange;
import io.skep.swarm.compose.yaml.YamlNode;
import io.skep.swarm.compose.yaml.YamlNode.Entry;
import io.skep.swarm.compose.yaml.YamlNode.Mapping;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Loads Compose files into one model: resolves {@code include} and {@code extends}, and merges each file over the
 * earlier ones.
 */
public final class ComposeFiles {

    private static final List<String> SECTIONS = List.of("services", "networks", "volumes", "secrets", "configs");

    private static final int MAX_FILES = 1000;

    private final ComposeReader reading;
    private int fileCount;

    public ComposeFiles(ComposeReader reading) {
        this.reading = reading;
    }

    /**
     * Loads and merges the files. Errors are reported as diagnostics, and the model contains whatever could be loaded.
     *
     * @param paths at least one path, relative to the topology's directory
     * @param variables the variables, including those from the {@code .env} next to the first file
     * @param asked the location that references the files
     */
    public Mapping model(List<String> paths, ComposeVariables variables, SourceRange asked) {
        return ComposeMerger.settled(model(paths, FilePaths.folder(paths.getFirst()), variables, asked, List.of()));
    }

    private Mapping model(List<String> paths, String folder, ComposeVariables variables, SourceRange asked, List<String> chain) {
        Mapping model = new Mapping(Map.of(), asked);
        for (String path : paths) {
            if (chain.contains(path)) {
                reading.problems().error("Circular include", path + " includes itself, directly or indirectly.", asked);
                continue;
            }
            fileCount++;
            if (fileCount > MAX_FILES) {
                if (fileCount == MAX_FILES + 1) {
                    reading.problems()
                            .error(
                                    "Too many files",
                                    "A stack may read at most 1,000 Compose files, counting each include.",
                                    asked);
                }
                break;
            }
            List<String> longer = new ArrayList<>(chain);
            longer.add(path);
            Optional<Mapping> file = reading.compose(path, folder, variables, asked);
            if (file.isPresent()) {
                Mapping whole = new Extends(reading, variables).of(file.get(), path);
                Mapping own = included(whole, folder, variables, longer);
                if (chain.isEmpty()) {
                    new MergeDifferences(reading.differences()).check(model, own);
                }
                model = ComposeMerger.of(model, own, "");
            }
        }
        return model;
    }

    /** Returns the file with its {@code include} entries resolved. */
    private Mapping included(Mapping file, String folder, ComposeVariables variables, List<String> chain) {
        Mapping with = file.without("include");
        Optional<YamlNode> includes = file.get("include");
        for (YamlNode include : includes.map(YamlNode::items).orElse(List.of())) {
            with = imported(with, included(include, folder, variables, chain));
        }
        return with;
    }

    private Mapping included(YamlNode include, String folder, ComposeVariables variables, List<String> chain) {
        Mapping asked = include instanceof Mapping mapping
                ? mapping
                : new Mapping(Map.of("path", new Entry(include.range(), include)), include.range());
        FilePaths here = new FilePaths(folder);
        List<String> paths = asked.get("path").map(YamlNode::items).orElse(List.of()).stream()
                .flatMap(path -> YamlNode.text(path).stream())
                .map(here::of)
                .toList();
        if (paths.isEmpty()) {
            reading.problems().error("Missing include path", "An include must specify a file in \"path\".", include.range());
            return new Mapping(Map.of(), include.range());
        }
        String theirs = asked.text("project_directory").map(here::of).orElse(FilePaths.folder(paths.getFirst()));
        ComposeVariables seen = asked.get("env_file").isPresent()
                ? withFiles(variables, asked.get("env_file").map(YamlNode::items).orElse(List.of()), here)
                : reading.withDotEnv(variables, theirs, include.range());
        return model(paths, theirs, seen, include.range(), chain);
    }

    private ComposeVariables withFiles(ComposeVariables variables, List<YamlNode> files, FilePaths here) {
        ComposeVariables seen = variables;
        for (YamlNode file : files) {
            String path = here.of(YamlNode.text(file).orElse(""));
            seen = seen.under(reading.fileVariables(path, true, seen, file.range()));
        }
        return seen;
    }

    /**
     * Adds the included definitions to the file's own. Two definitions with the same name must be identical, because
     * one would otherwise hide the other.
     */
    private Mapping imported(Mapping file, Mapping included) {
        Mapping all = file;
        for (String section : SECTIONS) {
            Mapping theirs = included.mapping(section);
            if (theirs.entries().isEmpty()) {
                continue;
            }
            Mapping own = all.mapping(section);
            SequencedMap<String, Entry> entries = new LinkedHashMap<>(own.entries());
            theirs.entries().forEach((name, entry) -> {
                Entry before = entries.putIfAbsent(name, entry);
                if (before != null && !before.value().equals(entry.value())) {
                    reading.problems()
                            .error(
                                    "Conflicting included definition",
                                    "\"" + name + "\" in " + section + " is also defined at " + entry.place() + ".",
                                    before.place());
                }
            });
            SourceRange place = own.entries().isEmpty() ? theirs.range() : own.range();
            all = all.with(section, new Entry(all.place(section), new Mapping(entries, place)));
        }
        return all;
    }
}
