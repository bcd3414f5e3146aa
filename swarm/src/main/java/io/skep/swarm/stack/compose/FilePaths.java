package io.skep.swarm.stack.compose;

import io.skep.swarm.stack.compose.yaml.YamlNode;
import io.skep.swarm.stack.compose.yaml.YamlNode.Entry;
import io.skep.swarm.stack.compose.yaml.YamlNode.Items;
import io.skep.swarm.stack.compose.yaml.YamlNode.Mapping;
import io.skep.swarm.stack.compose.yaml.YamlNode.Scalar;
import java.nio.file.Path;
import java.util.function.UnaryOperator;

/**
 * Rebases the paths in a Compose file from the file's directory to the topology's directory, so that they stay valid
 * when the file is merged into another.
 */
public final class FilePaths {

    private final String directory;

    /**
     * Creates a resolver for the paths in one Compose file.
     *
     * @param directory the file's directory, relative to the topology's directory
     */
    public FilePaths(String directory) {
        this.directory = directory;
    }

    /** Converts a path written in the file to a path relative to the topology's directory. */
    public String rebase(String path) {
        return Path.of(directory).resolve(path).normalize().toString();
    }

    /** Returns the directory that contains a file, or an empty string if the path has no parent. */
    public static String directoryOf(String path) {
        Path parent = Path.of(path).getParent();
        return parent == null ? "" : parent.toString();
    }

    /** Returns the file with all its paths rebased. */
    Mapping rebaseAll(Mapping file) {
        Mapping rebased = mapSection(file, "services", this::rebaseService);
        rebased = mapSection(rebased, "configs", definition -> mapValue(definition, "file", this::rebasePath));
        return mapSection(rebased, "secrets", definition -> mapValue(definition, "file", this::rebasePath));
    }

    private Mapping rebaseService(Mapping service) {
        Mapping rebased = mapValue(service, "env_file", this::rebasePaths);
        rebased = mapValue(rebased, "label_file", this::rebasePaths);
        rebased = mapValue(rebased, "build", this::rebaseBuild);
        rebased = mapValue(rebased, "security_opt", this::rebaseSeccompProfile);
        return mapValue(
                rebased,
                "extends",
                value -> value instanceof Mapping base ? mapValue(base, "file", this::rebasePath) : value);
    }

    /** Also expands the short forms of {@code build} and its {@code args}, so that files merge key by key. */
    private YamlNode rebaseBuild(YamlNode value) {
        if (value instanceof Items || YamlNode.isNull(value)) {
            return value;
        }
        Mapping build = YamlNode.longSyntax(value, "context");
        Mapping rebased =
                build.text("context").filter(context -> context.contains("://")).isPresent()
                        ? build
                        : mapValue(build, "context", this::rebasePath);
        return mapValue(rebased, "args", ComposeMerger::toDictionary);
    }

    private static Mapping mapSection(Mapping file, String key, UnaryOperator<Mapping> change) {
        return mapValue(file, key, value -> {
            if (!(value instanceof Mapping section)) {
                return value;
            }
            return section.mapValues(
                    (_, entry) -> entry instanceof Mapping definition ? change.apply(definition) : entry);
        });
    }

    private static Mapping mapValue(Mapping mapping, String key, UnaryOperator<YamlNode> change) {
        Entry entry = mapping.entries().get(key);
        return entry == null ? mapping : mapping.with(key, change.apply(entry.value()));
    }

    private YamlNode rebasePath(YamlNode value) {
        return value instanceof Scalar scalar && !YamlNode.isNull(scalar)
                ? scalar.withText(rebase(scalar.text()))
                : value;
    }

    private YamlNode rebasePaths(YamlNode value) {
        return switch (value) {
            case Items list -> list.mapItems(this::rebasePaths);
            case Mapping mapping -> mapValue(mapping, "path", this::rebasePath);
            case Scalar scalar -> rebasePath(scalar);
        };
    }

    /** Rebases the seccomp profile paths in {@code security_opt}. */
    private YamlNode rebaseSeccompProfile(YamlNode value) {
        if (value instanceof Items list) {
            return list.mapItems(this::rebaseSeccompProfile);
        }
        SecurityOption option = SecurityOption.parse(YamlNode.text(value).orElse(""));
        return value instanceof Scalar scalar && option.isProfileFile()
                ? scalar.withText(option.formatWithValue(rebase(option.value())))
                : value;
    }
}
