package io.skep.plans.topology;

import io.skep.plans.local.LocalDirectory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Names the files that only one workspace reads: {@code staging.skepvars} and {@code .env.staging} for {@code staging}. */
public record WorkspaceFiles(String workspace) {
    /** The environment variable in which a command passes its workspace on. */
    public static final String VARIABLE = "SKEP_WORKSPACE";

    public static final String DEFAULT = "default";

    /** Where each other workspace has its directory, relative to the topology's. */
    private static final String DIRECTORIES = ".skep/workspaces";

    private static final String DOT_ENV = ".env";
    private static final Pattern VARIABLE_FILE = Pattern.compile("([\\w-]+)\\.skepvars(\\.json)?");

    /** Returns the files of the workspace that a topology is read for. */
    public static WorkspaceFiles in(Map<String, String> environment) {
        return new WorkspaceFiles(environment.getOrDefault(VARIABLE, DEFAULT));
    }

    /** Returns the files of the workspace that keeps its state and keys in a directory. */
    public static WorkspaceFiles ofDataDirectory(Path directory) {
        return new WorkspaceFiles(
                directory.resolveSibling("").endsWith(DIRECTORIES) ? String.valueOf(directory.getFileName()) : DEFAULT);
    }

    /** Returns the workspace that would read a variable file of this name. */
    public static Optional<String> ownerOf(String fileName) {
        Matcher name = VARIABLE_FILE.matcher(fileName);
        return name.matches() && !name.group(1).equals("skep") ? Optional.of(name.group(1)) : Optional.empty();
    }

    /** Returns the names for which a directory has a variable file. They need not be workspaces. */
    public static List<String> namesOfVariableFiles(Path directory) {
        return LocalDirectory.list(directory).stream()
                .flatMap(file -> ownerOf(String.valueOf(file.getFileName())).stream())
                .toList();
    }

    public boolean isDefault() {
        return workspace.equals(DEFAULT);
    }

    /** Returns whether the workspace reads a variable file of this name. */
    public boolean isVariableFile(String fileName) {
        return ownerOf(fileName).equals(Optional.of(workspace));
    }

    /** Returns the name of the env file. The default workspace has none, because {@code .env.default} is often a template. */
    public Optional<String> envFile() {
        return isDefault() ? Optional.empty() : Optional.of(DOT_ENV + "." + workspace);
    }

    /**
     * Returns the names of the env files of the other workspaces that this checkout knows of. A variable file is evidence of a
     * workspace only in a topology that uses workspaces.
     */
    public List<String> envFilesOfOthers(Path directory) {
        return Stream.concat(
                        LocalDirectory.subdirectoryNames(directory.resolve(DIRECTORIES)).stream(),
                        isDefault() ? Stream.empty() : namesOfVariableFiles(directory).stream())
                .filter(name -> !name.equals(workspace))
                .distinct()
                .sorted()
                .flatMap(name -> new WorkspaceFiles(name).envFile().stream())
                .toList();
    }

    /** Returns the env file that is read after the given one: that beside a file named {@code .env}. */
    public Optional<String> envFileAfter(String path) {
        return envFile()
                .filter(_ -> path.equals(DOT_ENV) || path.endsWith("/" + DOT_ENV))
                .map(_ -> path + "." + workspace);
    }
}
