package io.skep.swarm.stack.compose;

import io.skep.plans.text.UserFiles;
import io.skep.plans.topology.Beside;
import io.skep.swarm.stack.compose.yaml.YamlNode.Mapping;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files, name and profiles that {@code docker compose} chooses when it runs without flags.
 *
 * @param directory where it runs, relative to the topology's directory
 * @param variables looks up Compose's own variables
 */
public record ComposeDefaults(Beside files, String directory, Function<String, Optional<String>> variables) {
    static final String NAME_VARIABLE = "COMPOSE_PROJECT_NAME";

    /** Both lists are in the order of Compose's preference. Any override file goes with any main file. */
    private static final List<String> MAIN_FILES =
            List.of("compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml");

    private static final List<String> OVERRIDE_FILES = List.of(
            "compose.override.yml",
            "compose.override.yaml",
            "docker-compose.override.yml",
            "docker-compose.override.yaml");

    /** Returns the Compose files in the order in which they are merged, or none if the directory has no project. */
    public List<String> paths() {
        return listedPaths().orElseGet(this::conventionalPaths);
    }

    /** Returns the files that {@code COMPOSE_FILE} lists. */
    public Optional<List<String>> listedPaths() {
        String separator = variable("COMPOSE_PATH_SEPARATOR").orElse(":");
        return variable("COMPOSE_FILE").map(list -> rebased(split(list, separator)));
    }

    private List<String> conventionalPaths() {
        Optional<String> main = firstExisting(MAIN_FILES);
        Optional<String> override =
                main.flatMap(_ -> firstExisting(OVERRIDE_FILES)).filter(this::hasContent);
        return Stream.concat(main.stream(), override.stream()).toList();
    }

    /** Returns the files that take the place of {@code .env}. Only the process environment can list them. */
    public Optional<List<String>> envFiles() {
        List<String> listed = split(files.environment().getOrDefault("COMPOSE_ENV_FILES", ""), ",");
        if (!listed.isEmpty()) {
            return Optional.of(rebased(listed));
        }
        return variable("COMPOSE_DISABLE_ENV_FILE")
                .filter(value -> value.matches("(?i)1|t|true"))
                .map(_ -> List.of());
    }

    /** Returns the profiles that {@code COMPOSE_PROFILES} selects. */
    public List<String> profiles(Mapping model) {
        return profiles(variable("COMPOSE_PROFILES").orElse(""), model);
    }

    /** An empty list selects the profile "", with which projects mark the services that any other profile replaces. */
    public static List<String> profiles(String list, Mapping model) {
        Mapping services = model.mapping("services");
        boolean usesEmpty = services.entries().keySet().stream()
                .anyMatch(service -> services.mapping(service).texts("profiles").contains(""));
        return Stream.of(list.split(",", -1))
                .map(String::strip)
                .filter(profile -> usesEmpty || !profile.isEmpty())
                .distinct()
                .toList();
    }

    /** Returns the project's name, or empty if nothing gives a valid one. */
    public Optional<String> name(Mapping model) {
        return nameFromVariable()
                .or(() -> model.text("name").flatMap(ComposeDefaults::normalize))
                .or(this::nameFromDirectory);
    }

    public Optional<String> nameFromVariable() {
        return variable(NAME_VARIABLE).filter(name -> normalize(name).equals(Optional.of(name)));
    }

    /** Compose repairs the name of a file or a directory, but refuses an invalid one in its variable. */
    public boolean hasInvalidName() {
        return variable(NAME_VARIABLE).isPresent() && nameFromVariable().isEmpty();
    }

    private Optional<String> nameFromDirectory() {
        return Optional.ofNullable(files.path(directory).getFileName())
                .map(Path::toString)
                .flatMap(ComposeDefaults::normalize);
    }

    private static Optional<String> normalize(String name) {
        String valid =
                name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9_-]", "").replaceFirst("^[_-]+", "");
        return valid.isEmpty() ? Optional.empty() : Optional.of(valid);
    }

    private Optional<String> variable(String name) {
        return variables.apply(name).filter(value -> !value.isEmpty());
    }

    private static List<String> split(String list, String separator) {
        return Stream.of(list.split(Pattern.quote(separator)))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .toList();
    }

    private List<String> rebased(List<String> paths) {
        return paths.stream()
                .map(new FilePaths(directory)::rebase)
                .map(this::portable)
                .toList();
    }

    /** An absolute path into the topology's directory, as from <code>${PWD}</code>, would be wrong in every clone. */
    private String portable(String path) {
        Path root = files.path("");
        return Path.of(path).startsWith(root) ? root.relativize(Path.of(path)).toString() : path;
    }

    private Optional<String> firstExisting(List<String> names) {
        return rebased(names).stream()
                .filter(path -> Files.exists(files.path(path)))
                .findFirst();
    }

    /** Projects ship override files that hold only comments, and a stack cannot list an empty file. */
    private boolean hasContent(String path) {
        try {
            return UserFiles.decodeLeniently(files.bytes(path))
                    .lines()
                    .anyMatch(line -> !line.isBlank() && !line.strip().startsWith("#"));
        } catch (IOException unreadable) {
            // Loading the file reports the cause.
            return true;
        }
    }
}
