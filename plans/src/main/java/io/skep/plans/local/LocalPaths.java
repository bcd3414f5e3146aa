package io.skep.plans.local;

import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.Values;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Converts between paths on this machine and the portable form that states and plans store: relative to the topology's directory, or starting
 * with {@code ~/}.
 *
 * @param directory the topology's directory
 */
public record LocalPaths(Path directory) {
    /** The host outputs and driver settings that name a file on the machine that runs skep. */
    public static final List<String> PATH_ATTRIBUTES =
            List.of("key", "certificate", "agent", "known_hosts", "ssh_config");

    /** The output and setting that lists more key files. */
    public static final String EXTRA_KEYS = "extra_keys";

    public LocalPaths {
        directory = directory.toAbsolutePath().normalize();
    }

    /**
     * Returns the user's home directory. {@code HOME} takes precedence over the account database, as it does in a
     * shell.
     */
    public static Path home() {
        return HomeDirectory.of(System.getenv());
    }

    /** Returns the absolute path of a portable one. */
    public Path resolve(String path) {
        Path resolved = path.equals("~") || path.startsWith("~/")
                ? home().resolve("." + path.substring(1))
                : directory.resolve(path);
        return resolved.toAbsolutePath().normalize();
    }

    /**
     * Returns the portable form of an absolute path. A relative path, or one outside both the topology's directory and
     * the home directory, is returned unchanged.
     */
    public String toPortable(String path) {
        Path file = Path.of(path).normalize();
        Path home = home().normalize();
        boolean inHome = home.getNameCount() > 0 && file.startsWith(home);
        // If a file is under both directories, make it relative to the inner one. If the topology's directory is the
        // home directory itself, only files under .skep are relative to the topology.
        boolean homeIsInner = inHome && home.startsWith(directory);
        if (file.startsWith(directory.resolve(".skep")) || (file.startsWith(directory) && !homeIsInner)) {
            String relative = directory.relativize(file).toString();
            return relative.isEmpty() || relative.startsWith("~") ? "./" + relative : relative;
        }
        return inHome ? "~/" + home.relativize(file) : path;
    }

    /**
     * Returns a host's outputs with absolute paths, ready for a connection. A generated key is followed by its retired keys, unless the
     * outputs have a list of further keys that names it.
     */
    public Entries resolve(Entries outputs) {
        return withRetiredKeys(map(outputs, path -> resolve(path).toString()));
    }

    private static Entries withRetiredKeys(Entries outputs) {
        Entries result =
                outputs.get("via") instanceof Entries via ? outputs.with("via", withRetiredKeys(via)) : outputs;
        List<String> extraKeys = Values.textsOf(outputs, EXTRA_KEYS);
        List<String> retired = Values.textOf(outputs, "key").filter(key -> !extraKeys.contains(key)).stream()
                .flatMap(key -> GeneratedKeys.retiredSshKeys(Path.of(key)).stream())
                .map(Path::toString)
                .toList();
        return retired.isEmpty()
                ? result
                : result.with(
                        EXTRA_KEYS,
                        Values.texts(Stream.concat(extraKeys.stream(), retired.stream())
                                .toList()));
    }

    /** Applies a function to every path in a host's outputs, including those of its jump hosts. */
    public static Entries map(Entries outputs, UnaryOperator<String> function) {
        Entries mapped = outputs;
        for (String name : PATH_ATTRIBUTES) {
            if (outputs.get(name) instanceof Text(String path)) {
                mapped = mapped.with(name, Values.text(function.apply(path)));
            }
        }
        if (outputs.get(EXTRA_KEYS) instanceof Items(var items)) {
            mapped = mapped.with(
                    EXTRA_KEYS,
                    new Items(items.stream()
                            .map(item -> item instanceof Text(String path) ? Values.text(function.apply(path)) : item)
                            .toList()));
        }
        return outputs.get("via") instanceof Entries via ? mapped.with("via", map(via, function)) : mapped;
    }

    /** Returns the SSH key that skep generated for a host, if that key is not on this machine. */
    public Optional<Path> missingGeneratedKey(Entries outputs) {
        return Values.textOf(outputs, "key")
                .map(this::resolve)
                .filter(GeneratedKeys::isSshKey)
                .filter(Files::notExists);
    }
}
