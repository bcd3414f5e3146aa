package io.skep.swarm.compose;

import io.skep.plans.text.SourceRange;
import io.skep.swarm.compose.yaml.YamlNode;
import io.skep.swarm.compose.yaml.YamlNode.Entry;
import io.skep.swarm.compose.yaml.YamlNode.Mapping;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/** Resolves {@code extends}, by which a service inherits from another service in the same file or in another file. */
final class ExtendsResolver {

    private static final String KEY = "extends";

    private static final int MAX_DEPTH = 100;

    private final ComposeReader reader;
    private final ComposeVariables variables;

    ExtendsResolver(ComposeReader reader, ComposeVariables variables) {
        this.reader = reader;
        this.variables = variables;
    }

    /** Returns the file with the {@code extends} of every service resolved. */
    Mapping resolve(Mapping file, String path) {
        Mapping services = file.mapping("services");
        if (services.entries().isEmpty()) {
            return file;
        }
        SequencedMap<String, Entry> resolved = new LinkedHashMap<>();
        services.entries()
                .forEach((name, entry) -> resolved.put(
                        name,
                        entry.value() instanceof Mapping service
                                ? new Entry(entry.keyRange(), resolveService(service, name, file, path, List.of()))
                                : entry));
        return file.with("services", new Mapping(resolved, services.range(), services.mergeTag()));
    }

    private Mapping resolveService(Mapping service, String name, Mapping file, String path, List<String> chain) {
        Optional<YamlNode> base = service.get(KEY);
        if (base.isEmpty()) {
            return service;
        }
        SourceRange location = service.keyRange(KEY);
        List<String> extendsChain = new ArrayList<>(chain);
        extendsChain.add(path + ": " + name);
        Optional<String> basePath = base.get() instanceof Mapping reference ? reference.text("file") : Optional.empty();
        String baseName = YamlNode.text(base.get())
                .or(() -> base.get() instanceof Mapping reference ? reference.text("service") : Optional.empty())
                .orElse("");
        Mapping overrides = service.without(KEY);
        if (extendsChain.contains(basePath.orElse(path) + ": " + baseName)) {
            reader.diagnostics()
                    .error(
                            "Circular extends",
                            "The service " + baseName + " extends itself, directly or indirectly.",
                            location);
            return overrides;
        }
        if (extendsChain.size() > MAX_DEPTH) {
            reader.diagnostics()
                    .error("Nested too deeply", "A chain of extends may be at most 100 services long.", location);
            return overrides;
        }
        Optional<Mapping> baseFile = basePath.isEmpty()
                ? Optional.of(file)
                : reader.readComposeFile(basePath.get(), FilePaths.directoryOf(basePath.get()), variables, location);
        if (baseFile.isEmpty()) {
            return overrides;
        }
        if (!(baseFile.get().mapping("services").get(baseName).orElse(null) instanceof Mapping baseService)) {
            reader.diagnostics()
                    .error(
                            "Unknown service",
                            "There is no service \"" + baseName + "\" in " + basePath.orElse(path) + " to extend.",
                            location);
            return overrides;
        }
        Mapping resolved = resolveService(baseService, baseName, baseFile.get(), basePath.orElse(path), extendsChain);
        return ComposeMerger.merge(resolved, overrides, MergeRule.childPath("services", name));
    }
}
