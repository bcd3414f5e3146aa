package io.skep.cli.command.workflow;

import io.skep.cli.context.CommandContext;
import io.skep.cli.context.TopologyValidation;
import io.skep.cli.context.Workspaces;
import io.skep.cli.session.EvaluatingCommand;
import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.view.plan.JsonFragments;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Sources;
import io.skep.plans.testing.TestFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Checks the topology and its test files, without reading the state or contacting any host. */
@Command(
        name = "validate",
        description = {"Check the topology and its tests for errors.", "Reads neither the state nor any host."},
        footer = "  skep validate")
public final class ValidateCommand extends EvaluatingCommand {

    @Option(names = "--json", description = "Print one JSON document.")
    private boolean json;

    @Option(
            names = "--test-directory",
            defaultValue = TestFiles.DEFAULT_DIRECTORY,
            paramLabel = "DIR",
            description = "A directory with test files, in addition to the topology's own. Default: tests.")
    private Path testDirectory = Path.of(TestFiles.DEFAULT_DIRECTORY);

    @Option(names = "--no-tests", description = "Do not check test files.")
    private boolean noTests;

    @Option(names = "--no-color", description = "Disable colored output.")
    private boolean noColor;

    @Override
    public Integer call() throws InterruptedException {
        Workspaces.rejectIfMistyped(skep(), skep().workspace());
        CommandContext context = skep().context();
        TopologyValidation validation =
                TopologyValidation.of(skep(), inputs(), noTests ? Optional.empty() : Optional.of(testDirectory));
        List<Diagnostic> problems = validation.problems();
        Sources sources = validation.sources();
        boolean valid = validation.isValid();
        if (json) {
            context.out().println(toJson(problems, sources));
        } else {
            AnsiStyle style = context.terminal().apply(noColor).style();
            context.printDiagnostics(problems, sources, noColor);
            skep().advice().addErrors(problems);
            skep().advice().print(context.err());
            if (valid) {
                context.out()
                        .println(style.green("The topology is valid.") + " "
                                + validation.loaded().summary());
            }
        }
        return (valid ? ExitCode.SUCCESS : ExitCode.FAILED).number();
    }

    /** Renders diagnostics in the format of {@code terraform validate -json}. */
    private static String toJson(List<Diagnostic> diagnostics, Sources sources) {
        long errorCount = diagnostics.stream().filter(Diagnostic::isError).count();
        return JsonWriter.toJson(JsonWriter.object()
                .with("format_version", "1.0")
                .with("valid", errorCount == 0)
                .with("error_count", errorCount)
                .with("warning_count", diagnostics.size() - errorCount)
                .withEach("diagnostics", diagnostics, diagnostic -> JsonFragments.diagnostic(diagnostic, sources)));
    }
}
