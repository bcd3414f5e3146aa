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

/** From the paths of Compose files to one model: includes, {@code extends}, and the later file merged over the earlier. */
public final class ComposeFiles {

    private static final List<String> SECTIONS = List.of("services", "networks", "volumes", "secrets", "configs");

    private static final int MAX_FILES = 1000;

    private final ComposeReader reading;
    private int files;

    public ComposeFiles(ComposeReader reading) {
        this.reading = reading;
    }

    /**
     * The model of some files; as complete as what is wrong allows.
     *
     * @param paths seen from the topology's folder; at least one
     * @param variables with those of the {@code .env} beside the first file
     * @param asked where they are asked for
     */
    public Mapping model(List<String> paths, ComposeVariables variables, SourceRange asked) {
        return ComposeMerger.settled(model(paths, FilePaths.folder(paths.getFirst()), variables, asked, List.of()));
    }

    private Mapping model(List<String> paths, String folder, ComposeVariables variables, SourceRange asked, List<String> chain) {
        Mapping model = new Mapping(Map.of(), asked);
        for (String path : paths) {
            if (chain.contains(path)) {
                reading.problems().error("Circular include", path + " includes itself in the end.", asked);
                continue;
            }
            files++;
            if (files > MAX_FILES) {
                if (files == MAX_FILES + 1) {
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

    /** A file with what it includes. */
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
            reading.problems().error("Nothing to include", "An include says which file: path.", include.range());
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

    /** What is included stands beside what is written; two of one name would hide one another, so they must be the same. */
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
                                    "Included twice",
                                    "\"" + name + "\" of " + section + " is also at " + entry.place() + ".",
                                    before.place());
                }
            });
            SourceRange place = own.entries().isEmpty() ? theirs.range() : own.range();
            all = all.with(section, new Entry(all.place(section), new Mapping(entries, place)));
        }
        return all;
    }
}
