package io.skep.cli.context;

import io.skep.plans.failure.UserError;
import io.skep.plans.local.LocalDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One of several clusters created from the same topology, each with its own state. The current workspace is named by
 * {@code SKEP_WORKSPACE}, otherwise by the file that {@code skep workspace select} writes, and is otherwise {@code
 * default}.
 *
 * @param name the workspace's name
 * @param own the topology's {@code .skep} directory
 */
public record Workspace(String name, Path own) {

    /** The environment variable that selects the workspace. */
    public static final String VARIABLE = "SKEP_WORKSPACE";

    public static final String DEFAULT = "default";

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]{0,30}");

    /** Returns the current workspace of a topology's directory. */
    public static Workspace current(Path directory, Map<String, String> environment) {
        Path own = directory.resolve(".skep");
        String named = environment.getOrDefault(VARIABLE, "");
        return of(named.isEmpty() ? selected(own) : named, own);
    }

    /**
     * Returns the workspace with the given name.
     *
     * @throws UserError if the name is invalid
     */
    public static Workspace of(String name, Path own) {
        if (!NAME.matcher(name).matches()) {
            throw new UserError(
                    "\"" + name + "\" is not a valid workspace name. Use up to 31 letters, digits, _ and -.");
        }
        return new Workspace(name, own);
    }

    /** Returns the directory with the workspace's state, keys and other files. */
    public Path folder() {
        return name.equals(DEFAULT) ? own : all().resolve(name);
    }

    public boolean isDefault() {
        return name.equals(DEFAULT);
    }

    /** Returns the workspaces that have a directory in this checkout, in order. */
    public SortedSet<String> names() {
        TreeSet<String> names = new TreeSet<>();
        names.add(DEFAULT);
        if (Files.isDirectory(all())) {
            try (Stream<Path> folders = Files.list(all())) {
                folders.filter(Files::isDirectory).forEach(folder -> names.add(String.valueOf(folder.getFileName())));
            } catch (IOException failed) {
                throw new UncheckedIOException("Cannot read the directory " + all(), failed);
            }
        }
        return names;
    }

    /** Makes this the current workspace, creating its directory if necessary. */
    public void select() {
        try {
            Files.createDirectories(folder());
            Path chosen = Files.createTempFile(own, "workspace", ".new");
            Files.writeString(chosen, name + "\n");
            Files.move(
                    chosen,
                    own.resolve("workspace"),
                    StandardCopyOption.REPLACE_EXISTING,
                    StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException failed) {
            throw new UncheckedIOException("Cannot select workspace " + name, failed);
        }
    }

    /** Deletes the workspace's directory and its contents. */
    public void delete() {
        try {
            if (Files.exists(folder())) {
                LocalDirectory.remove(folder());
            }
        } catch (IOException failed) {
            throw new UncheckedIOException("Cannot delete workspace " + name, failed);
        }
    }

    private Path all() {
        return own.resolve("workspaces");
    }

    private static String selected(Path own) {
        Path file = own.resolve("workspace");
        try {
            return Files.isRegularFile(file) ? Files.readString(file).strip() : DEFAULT;
        } catch (IOException failed) {
            throw new UncheckedIOException("Cannot read " + file, failed);
        }
    }
}
