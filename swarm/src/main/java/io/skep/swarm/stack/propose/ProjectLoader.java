package io.skep.swarm.stack.propose;

import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.text.SourcePosition;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.topology.Beside;
import io.skep.swarm.compose.ComposeFiles;
import io.skep.swarm.compose.ComposeNormalizer;
import io.skep.swarm.compose.ComposeReader;
import io.skep.swarm.compose.ComposeSchema;
import io.skep.swarm.compose.ComposeVariables;
import io.skep.swarm.compose.DeployDifferences;
import io.skep.swarm.compose.FilePaths;
import io.skep.swarm.compose.SensitiveMarks;
import io.skep.swarm.compose.UnknownMarks;
import io.skep.swarm.compose.yaml.YamlNode.Mapping;
import io.skep.swarm.stack.adapt.ComposeProject;
import io.skep.swarm.stack.convert.ServiceKeys;
import io.skep.swarm.warning.StackWarnings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Loads a Compose project for {@code skep init -compose}, before any topology has a {@code stack} block for it.
 *
 * @param paths the files, relative to the topology's directory
 */
record ProjectLoader(Beside files, List<String> paths) {
    static final SourceRange COMMAND_LINE = new SourceRange("-compose", SourcePosition.START, SourcePosition.START);

    private static final List<String> SAMPLE_ENV_FILES = List.of(
            ".env.example", ".env.sample", ".env.template", ".env.dist", "example.env", "env.example", "sample.env");

    /** Fails with {@link UserError} if the files are invalid or lack variables. */
    ComposeProject load() {
        Diagnostics diagnostics = new Diagnostics();
        ComposeReader reader = new ComposeReader(files, diagnostics, new DeployDifferences(paths, diagnostics));
        SensitiveMarks marks = new SensitiveMarks(false);
        ComposeVariables variables = reader.withDotEnv(
                new ComposeVariables(Entries.NONE, files.environment(), Map.of(), marks, new UnknownMarks(marks)),
                FilePaths.directoryOf(paths.getFirst()),
                COMMAND_LINE);
        Mapping merged = new ComposeFiles(reader).load(paths, variables, COMMAND_LINE);
        Mapping model = new ComposeNormalizer(diagnostics, reader.differences()).normalize(merged);
        ComposeProject project = new ComposeProject(files, paths, name(model), model, List.of(), variables, reader);
        requireDotEnv(diagnostics);
        requireNoErrors(diagnostics);
        ComposeSchema.validate(model, ServiceKeys.all(), diagnostics);
        requireNoErrors(diagnostics);
        if (project.services().isEmpty()) {
            throw new UserError(paths.getFirst() + " has no service, or only services with profiles.");
        }
        return project;
    }

    private String directory() {
        return FilePaths.directoryOf(paths.getFirst());
    }

    /** Returns the name that {@code docker compose} gives the project, so that its volumes keep their names. */
    private String name(Mapping model) {
        Path directoryName = files.path(directory()).getFileName();
        String name = model.text("name")
                .orElse(directoryName == null ? "" : directoryName.toString())
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9_-]", "")
                .replaceAll("^[^a-z]+|[_-]+$", "");
        return name.isEmpty() ? "app" : name;
    }

    void requireNoErrors(Diagnostics diagnostics) {
        if (diagnostics.hasErrors()) {
            throw refusal(
                    diagnostics.list().stream().filter(Diagnostic::isError).toList(), "");
        }
    }

    /** Without its {@code .env}, a project would start with empty passwords, paths and versions. */
    private void requireDotEnv(Diagnostics diagnostics) {
        FilePaths beside = new FilePaths(directory());
        String dotEnv = beside.rebase(".env");
        List<Diagnostic> unset = diagnostics.list().stream()
                .filter(diagnostic -> StackWarnings.VARIABLE_NOT_SET.matches(diagnostic)
                        || diagnostic.summary().equals("Invalid interpolation"))
                .map(diagnostic ->
                        diagnostic.withDetail(diagnostic.detail().replace(" skep uses an empty string.", "")))
                .toList();
        if (!unset.isEmpty() && !Files.exists(files.path(dotEnv))) {
            String advice = SAMPLE_ENV_FILES.stream()
                    .map(beside::rebase)
                    .filter(sample -> Files.exists(files.path(sample)))
                    .findFirst()
                    .map(sample -> "Copy " + sample + " to it, and fill it in.")
                    .orElse("Set the variables there or in the environment.");
            throw refusal(unset, "\nThe file " + dotEnv + " does not exist. " + advice);
        }
    }

    private UserError refusal(List<Diagnostic> causes, String advice) {
        return new UserError(causes.stream()
                .map(cause -> "  " + describe(cause))
                .distinct()
                .collect(Collectors.joining(
                        "\n", "Cannot deploy " + paths.getFirst() + ", so no file was written:\n", advice)));
    }

    static String describe(Diagnostic diagnostic) {
        String place = diagnostic
                .subject()
                .filter(range -> !range.equals(COMMAND_LINE))
                .map(range -> range.file() + ":" + range.start().line() + ": ")
                .orElse("");
        return place
                + diagnostic.detail()
                + diagnostic.hint().map(hint -> " " + hint).orElse("");
    }
}
