package io.skep.swarm.stack.propose;

import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.topology.Beside;
import io.skep.swarm.stack.compose.ComposeDefaults;
import io.skep.swarm.stack.compose.ComposeReader;
import io.skep.swarm.stack.compose.ComposeVariables;
import io.skep.swarm.stack.compose.DeployDifferences;
import io.skep.swarm.stack.compose.FilePaths;
import io.skep.swarm.stack.compose.ProjectFiles;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the files that the {@code -compose} flags stand for. A directory, or the file that {@code docker compose} starts
 * with there, stands for all files that it reads. Any other flags are taken as Compose takes {@code -f}.
 */
record ProjectFinder(Beside files) {

    ProjectFiles find(List<String> flags) {
        List<String> paths = flags.stream().map(new FilePaths("")::rebase).toList();
        String first = paths.getFirst();
        if (paths.size() == 1 && Files.isDirectory(files.path(first))) {
            return projectIn(first)
                    .orElseThrow(() -> new UserError("The directory " + files.path(first)
                            + " has no compose.yaml or docker-compose.yml. Name the file: -compose=FILE"));
        }
        String directory = FilePaths.directoryOf(first);
        return Stream.of("", directory)
                .flatMap(candidate -> projectIn(candidate).stream())
                .filter(project -> paths.equals(project.paths().subList(0, 1)))
                .findFirst()
                .orElseGet(() -> new ProjectFiles(paths, defaultsIn(directory).envFiles()));
    }

    private Optional<ProjectFiles> projectIn(String directory) {
        ComposeDefaults defaults = defaultsIn(directory);
        List<String> paths = defaults.paths();
        if (paths.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new ProjectFiles(paths, defaults.envFiles().or(() -> bothDotEnvs(directory, paths))));
    }

    /** If {@code COMPOSE_FILE} leads to another directory, its {@code .env} fills in what the first one lacks. */
    private Optional<List<String>> bothDotEnvs(String directory, List<String> paths) {
        String outer = dotEnvIn(directory);
        String inner = dotEnvIn(FilePaths.directoryOf(paths.getFirst()));
        return outer.equals(inner) || !exists(outer)
                ? Optional.empty()
                : Optional.of(Stream.of(inner, outer).filter(this::exists).toList());
    }

    /** Reports nothing, because the env files that count are read again with the project. */
    private ComposeDefaults defaultsIn(String directory) {
        ComposeVariables shell = ComposeVariables.ofShell(files.environment())
                .withProcessVariables(Map.of("PWD", files.path(directory).toString()));
        List<String> envFiles =
                new ComposeDefaults(files, directory, shell::text).envFiles().orElse(List.of(dotEnvIn(directory)));
        Diagnostics ignored = new Diagnostics();
        ComposeVariables variables = new ComposeReader(files, ignored, new DeployDifferences(List.of(), ignored))
                .withEnvFiles(shell, envFiles, /* required= */ false, ProjectLoader.COMMAND_LINE);
        return new ComposeDefaults(files, directory, variables::text);
    }

    private static String dotEnvIn(String directory) {
        return new FilePaths(directory).rebase(".env");
    }

    private boolean exists(String path) {
        return Files.exists(files.path(path));
    }
}
