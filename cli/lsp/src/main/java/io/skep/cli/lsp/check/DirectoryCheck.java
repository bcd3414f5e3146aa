package io.skep.cli.lsp.check;

import io.skep.cli.context.CommandContext;
import io.skep.cli.context.LoadedTopology;
import io.skep.cli.context.SkepCommand;
import io.skep.cli.context.TopologyValidation;
import io.skep.cli.lsp.document.EditorSnapshot;
import io.skep.plans.core.config.EvaluationStatus;
import io.skep.plans.failure.DiagnosticKind;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.testing.TestFiles;
import io.skep.plans.text.Inspection;
import io.skep.plans.warning.TopologyWarnings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.lsp4j.DiagnosticSeverity;

/**
 * Validates the topology in one directory, and converts its problems to the editor's diagnostics. The validation runs
 * in an {@link Inspection}, so it sees unsaved text and starts no program. Create a new instance for each check.
 */
final class DirectoryCheck {
    /** The source of every diagnostic, which editors show beside it. */
    static final String SOURCE = "skep";

    private static final Duration TIME_LIMIT = Duration.ofSeconds(60);
    private static final long STACK_BYTES = 64 << 20;

    /** Matches a {@code host} or {@code skep} block in HCL, YAML or JSON. */
    private static final Pattern ROOT_BLOCK = Pattern.compile("(?m)^(host|skep) *[\"{:]|^ *\"(host|skep)\" *: *\\{");

    private final CommandContext context;
    private final Path directory;
    private final EditorSnapshot files;

    /**
     * What a check found.
     *
     * @param inspection knows the files and directories on which the diagnostics depend
     */
    record Findings(Map<Path, List<org.eclipse.lsp4j.Diagnostic>> diagnostics, Inspection inspection) {
        boolean dependsOn(Path file) {
            Set<Path> touched = inspection.touched();
            return touched.contains(file) || touched.contains(file.resolveSibling(""));
        }
    }

    DirectoryCheck(CommandContext session, Path directory, EditorSnapshot files) {
        // This constructor creates a new redactor. A shared one would keep hiding the half-typed secrets of earlier
        // checks.
        this.context = new CommandContext(
                session.in(),
                session.out(),
                session.err(),
                session.environment(),
                session.terminal(),
                session.clock(),
                session.components());
        this.directory = directory;
        this.files = files;
    }

    /** Runs the check. It gets a thread of its own, so that a crash or a timeout can be reported as a diagnostic. */
    Findings run(Path openFile) throws InterruptedException {
        Inspection inspection = new Inspection(files.unsavedTexts());
        FutureTask<Findings> task = new FutureTask<>(() -> inspection.run(() -> validate(inspection, openFile)));
        Thread.ofPlatform().daemon().name("check").stackSize(STACK_BYTES).start(task);
        try {
            return task.get(TIME_LIMIT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            return failure(openFile, describe(Optional.ofNullable(e.getCause()).orElse(e)), inspection);
        } catch (TimeoutException _) {
            // The check's thread may still use its inspection.
            return failure(
                    openFile,
                    "The check did not end within " + TIME_LIMIT.toSeconds() + " seconds.",
                    new Inspection(Map.of()));
        } finally {
            task.cancel(true);
        }
    }

    private Findings validate(Inspection inspection, Path openFile) throws InterruptedException {
        TopologyValidation validation = TopologyValidation.of(
                SkepCommand.inDirectory(directory, context),
                List.of(),
                Optional.of(Path.of(TestFiles.DEFAULT_DIRECTORY)));
        // A message may quote an environment variable, so hide the values of those whose names suggest a secret.
        context.environment().forEach((name, value) -> {
            if (name.matches("(SKEP|TF)_VAR_.*|.*(TOKEN|SECRET|KEY|PASSWORD|PASSPHRASE).*")) {
                context.redactor().registerSuspect(value.strip());
            }
        });
        DiagnosticPlaces places =
                new DiagnosticPlaces(directory, files, validation.loaded(), inspection.touched(), openFile);
        boolean isModule = isModule(validation);
        Map<Path, List<org.eclipse.lsp4j.Diagnostic>> byFile = new HashMap<>();
        validation.problems().stream()
                .filter(problem -> !isAboutUnknown(problem))
                .filter(problem -> !(isModule && dependsOnCaller(problem, validation.loaded())))
                .forEach(problem -> {
                    DiagnosticPlaces.Place place = places.of(problem);
                    byFile.computeIfAbsent(place.file(), _ -> new ArrayList<>()).add(convert(problem, place));
                });
        return new Findings(byFile, inspection);
    }

    /**
     * Returns whether a problem may exist only because a module was checked without its caller. The caller would set
     * the module's variables. It would also add the swarm, and the planner refuses the module's resources without one.
     */
    private static boolean dependsOnCaller(Diagnostic problem, LoadedTopology loaded) {
        return TopologyWarnings.VARIABLE_NOT_SET.matches(problem)
                || (problem.subject().isEmpty() && !loaded.problems().contains(problem))
                || loaded.reader().validationErrors().values().stream().anyMatch(errors -> errors.contains(problem));
    }

    /**
     * Returns whether the directory is taken for a module, because it has neither a {@code host} nor a {@code skep}
     * block.
     */
    private static boolean isModule(TopologyValidation validation) {
        return validation.loaded().files().stream()
                .noneMatch(file -> ROOT_BLOCK.matcher(file.text()).find());
    }

    /** Returns whether a problem says only that a provider, a module or a value is not available to an inspection. */
    private static boolean isAboutUnknown(Diagnostic problem) {
        return NextStep.of(problem).contains(NextStep.skep("init"))
                || (Inspection.hasUnknowns()
                        && (TopologyWarnings.BLOCKS_LEFT_OUT.matches(problem)
                                || DiagnosticKind.VALUE_UNKNOWN.matches(problem)
                                || problem.extras().contains(new EvaluationStatus.Awaits(List.of()))));
    }

    /**
     * Converts a problem to the editor's diagnostic. Unlike terminal output, the message has no quoted source lines and
     * no values of expressions.
     */
    private org.eclipse.lsp4j.Diagnostic convert(Diagnostic problem, DiagnosticPlaces.Place place) {
        String message = Stream.concat(Stream.of(problem.summary(), problem.detail()), problem.hint().stream())
                .filter(part -> !part.isBlank())
                .collect(Collectors.joining("\n"));
        org.eclipse.lsp4j.Diagnostic converted = new org.eclipse.lsp4j.Diagnostic(
                place.range(),
                context.redactor().redact(message),
                problem.isError() ? DiagnosticSeverity.Error : DiagnosticSeverity.Warning,
                SOURCE);
        problem.tag().ifPresent(tag -> converted.setCode(tag.id()));
        return converted;
    }

    /**
     * Describes a failure for the editor. For an unexpected exception, gives only its class and where it was thrown,
     * because its message may quote a secret that the redactor has not learned yet.
     */
    static String describe(Throwable failure) {
        return failure instanceof UserError
                ? String.valueOf(failure.getMessage())
                : "skep failed with " + failure.getClass().getName()
                        + Stream.of(failure.getStackTrace())
                                .filter(frame -> frame.getClassName().startsWith("io.skep."))
                                .limit(2)
                                .map(frame -> " at " + frame)
                                .collect(Collectors.joining())
                        + ". Run `skep validate` for details.";
    }

    private Findings failure(Path openFile, String reason, Inspection inspection) {
        Diagnostic problem = Diagnostic.error("The topology was not checked", reason);
        for (Path path : List.of(directory, openFile.resolveSibling(""))) {
            inspection.run(() -> Inspection.dependOn(path));
        }
        return new Findings(
                Map.of(openFile, List.of(convert(problem, DiagnosticPlaces.firstLine(openFile, files)))), inspection);
    }
}
