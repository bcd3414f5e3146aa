package io.skep.plans.core.workspace;

import io.skep.plans.core.format.AtomicFile;
import io.skep.plans.failure.UserError;
import io.skep.plans.local.LocalDirectory;
import io.skep.plans.topology.WorkspaceFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * One of several clusters created from the same topology, each with its own state. The current workspace is named by
 * {@code -workspace} or {@code SKEP_WORKSPACE}, otherwise by the file that {@code skep workspace select} writes, and is otherwise {@code
 * default}.
 *
 * @param name the workspace's name
 * @param skepDirectory the topology's {@code .skep} directory
 */
public record Workspace(String name, Path skepDirectory) {

    /** The environment variable that selects the workspace. */
    public static final String VARIABLE = WorkspaceFiles.VARIABLE;

    public static final String DEFAULT = WorkspaceFiles.DEFAULT;

    /** The directory beside the topology that has skep's files. */
    public static final String SKEP_DIRECTORY = ".skep";

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]{0,30}");

    /** Returns the current workspace of a topology's directory. */
    public static Workspace current(Path directory, Map<String, String> environment) {
        Path skepDirectory = directory.resolve(SKEP_DIRECTORY);
        String override = environment.getOrDefault(VARIABLE, "");
        return of(override.isEmpty() ? readSelection(skepDirectory) : override, skepDirectory);
    }

    /**
     * Returns the workspace with the given name.
     *
     * @throws UserError if the name is invalid
     */
    public static Workspace of(String name, Path skepDirectory) {
        if (!NAME.matcher(name).matches()) {
            throw new UserError(
                    "\"" + name + "\" is not a valid workspace name. Use up to 31 letters, digits, _ and -.");
        }
        return new Workspace(name, skepDirectory);
    }

    /** Returns the directory with the workspace's state, keys and other files. */
    public Path directory() {
        return name.equals(DEFAULT) ? skepDirectory : workspacesDirectory().resolve(name);
    }

    public boolean isDefault() {
        return name.equals(DEFAULT);
    }

    /** Returns the sorted names of the default workspace and of every workspace that has a local directory. */
    public SortedSet<String> names() {
        TreeSet<String> names = new TreeSet<>();
        names.add(DEFAULT);
        names.addAll(LocalDirectory.subdirectoryNames(workspacesDirectory()));
        return names;
    }

    /** Creates the workspace's directory, unless it exists. */
    public void create() {
        try {
            Files.createDirectories(directory());
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot create workspace " + name, e);
        }
    }

    /** Makes this the current workspace, creating its directory if necessary. */
    public void select() {
        create();
        try {
            Path temporary = Files.createTempFile(skepDirectory, "workspace", ".new");
            Files.writeString(temporary, name + "\n");
            AtomicFile.moveIntoPlace(temporary, skepDirectory.resolve("workspace"));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot select workspace " + name, e);
        }
    }

    /** Deletes the workspace's directory and its contents. */
    public void delete() {
        try {
            if (Files.exists(directory())) {
                LocalDirectory.deleteRecursively(directory());
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot delete workspace " + name, e);
        }
    }

    private Path workspacesDirectory() {
        return skepDirectory.resolve("workspaces");
    }

    private static String readSelection(Path skepDirectory) {
        Path file = skepDirectory.resolve("workspace");
        try {
            return Files.isRegularFile(file) ? Files.readString(file).strip() : DEFAULT;
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + file, e);
        }
    }
}
