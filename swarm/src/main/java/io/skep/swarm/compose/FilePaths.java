package io.skep.swarm.compose;

import io.skep.swarm.compose.yaml.YamlNode;
import io.skep.swarm.compose.yaml.YamlNode.Entry;
import io.skep.swarm.compose.yaml.YamlNode.Items;
import io.skep.swarm.compose.yaml.YamlNode.Mapping;
import io.skep.swarm.compose.yaml.YamlNode.Scalar;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.UnaryOperator;

/** Paths in a Compose file begin at its folder; here they come to begin at the topology's, wherever the file is merged into. */
public final class FilePaths {

    private final String folder;

    /** @param folder of the file, seen from the topology's */
    public FilePaths(String folder) {
        this.folder = folder;
    }

    /** A path of the file as one that begins at the topology's folder. */
    public String of(String path) {
        return Path.of(folder).resolve(path).normalize().toString();
    }

    /** The folder that a file stands in. */
    public static String folder(String path) {
        Path parent = Path.of(path).getParent();
        return parent == null ? "" : parent.toString();
    }

    /** The same file with all such paths. */
    Mapping of(Mapping file) {
        Mapping moved = each(file, "services", this::service);
        moved = each(moved, "configs", holder -> at(holder, "file", this::path));
        return each(moved, "secrets", holder -> at(holder, "file", this::path));
    }

    private Mapping service(Mapping service) {
        Mapping moved = at(service, "env_file", this::pathOrPaths);
        moved = at(moved, "label_file", this::pathOrPaths);
        moved = at(moved, "security_opt", this::profile);
        return at(moved, "extends", value -> value instanceof Mapping base ? at(base, "file", this::path) : value);
    }

    private static Mapping each(Mapping file, String key, UnaryOperator<Mapping> change) {
        return at(file, key, value -> {
            if (!(value instanceof Mapping all)) {
                return value;
            }
            SequencedMap<String, Entry> changed = new LinkedHashMap<>();
            all.entries()
                    .forEach((name, entry) -> changed.put(
                            name,
                            entry.value() instanceof Mapping one
                                    ? new Entry(entry.place(), change.apply(one))
                                    : entry));
            return new Mapping(changed, all.range(), all.merging());
        });
    }

    private static Mapping at(Mapping mapping, String key, UnaryOperator<YamlNode> change) {
        Entry entry = mapping.entries().get(key);
        return entry == null ? mapping : mapping.with(key, change.apply(entry.value()));
    }

    private YamlNode path(YamlNode value) {
        return value instanceof Scalar scalar && !YamlNode.nothing(scalar)
                ? new Scalar(of(scalar.text()), scalar.kind(), scalar.range(), scalar.merging())
                : value;
    }

    private YamlNode pathOrPaths(YamlNode value) {
        return switch (value) {
            case Items list ->
                new Items(list.items().stream().map(this::pathOrPaths).toList(), list.range(), list.merging());
            case Mapping mapping -> at(mapping, "path", this::path);
            case Scalar scalar -> path(scalar);
        };
    }

    /** An option may name a profile for seccomp. */
    private YamlNode profile(YamlNode value) {
        if (value instanceof Items list) {
            return new Items(list.items().stream().map(this::profile).toList(), list.range(), list.merging());
        }
        SecurityOption option = SecurityOption.parse(YamlNode.text(value).orElse(""));
        return value instanceof Scalar scalar && option.namesFile()
                ? new Scalar(option.with(of(option.value())), scalar.kind(), scalar.range(), scalar.merging())
                : value;
    }
}
