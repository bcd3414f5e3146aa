package io.skep.cli.command.tools;

import io.skep.cli.session.ChildCommand;
import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.view.diff.UnifiedDiff;
import io.skep.plans.core.config.files.TerraformRoot;
import io.skep.plans.core.config.load.TopologyReader;
import io.skep.plans.core.format.SourceFileWriter;
import io.skep.plans.failure.UserError;
import io.skep.plans.files.FormatTargets;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.diagnostic.Sources;
import io.skep.plans.text.SourceFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Formats topology and variable files, changing only white space. A file with a syntax error is left unchanged. */
@Command(
        name = "fmt",
        description = {
            "Format *.hcl and *.skepvars files.",
            "Changes only white space. Also formats a *.tf file that is named, or is in a module that the topology calls."
        },
        footer = {"  skep fmt", "  skep fmt -check -diff -recursive"})
public final class FmtCommand extends ChildCommand {
    private static final String STDIN = "-";

    @Parameters(
            arity = "0..*",
            paramLabel = "FILE|DIR|-",
            description =
                    "What to format; - formats standard input to standard output. Default: the working directory.")
    private List<String> targets = new ArrayList<>();

    @Option(names = "--check", description = "Write nothing, and exit with 3 if a file is not formatted.")
    private boolean check;

    @Option(names = "--diff", description = "Show the changes as a diff.")
    private boolean diff;

    @Option(names = "--recursive", description = "Include subdirectories, except hidden ones.")
    private boolean recursive;

    @Option(
            names = "--write",
            arity = "0..1",
            defaultValue = "true",
            fallbackValue = "true",
            paramLabel = "true|false",
            description = "Whether to write the files.")
    private boolean write;

    @Option(
            names = "--list",
            arity = "0..1",
            defaultValue = "true",
            fallbackValue = "true",
            paramLabel = "true|false",
            description = "Whether to list the files that need formatting.")
    private boolean list;

    @Option(names = "--no-color", description = "Disable colored output.")
    private boolean noColor;

    private @Nullable Set<Path> topologyFiles;
    private boolean hasErrors;
    private boolean hasUnformatted;

    @Override
    public Integer call() {
        if (targets.contains(STDIN)) {
            if (targets.size() > 1) {
                throw new UserError(
                        "\"-\" means standard input and cannot be combined with other files or directories.");
            }
            formatStandardInput();
        } else {
            FormatTargets.find(skep().directory(), targets, recursive, this::isInModule)
                    .forEach(this::formatFile);
        }
        out().flush();
        ExitCode exit = hasErrors ? ExitCode.FAILED : check && hasUnformatted ? ExitCode.UNFORMATTED : ExitCode.SUCCESS;
        return exit.number();
    }

    /** The topology's errors are not this command's concern: a module that it cannot reach is left alone. */
    private boolean isInModule(Path file) {
        if (topologyFiles == null) {
            TopologyReader reader = new TopologyReader(
                    skep().context().components().get().blocks(), skep().environment(), new Diagnostics());
            // Terraform formats its own files, and those of the modules that they call.
            if (!TerraformRoot.isEnabledIn(skep().directory())) {
                reader.readModules(skep().directory());
            }
            topologyFiles = reader.files().stream()
                    .map(read -> skep().directory().resolve(read.name()).normalize())
                    .collect(Collectors.toSet());
        }
        return topologyFiles.contains(file);
    }

    private void formatStandardInput() {
        SourceFile source = FormatTargets.read(skep().context().in());
        Optional<String> formatted = formattedTextOrReportErrors(FormatTargets.format(source));
        if (formatted.isEmpty()) {
            return;
        }
        hasUnformatted = !formatted.get().equals(source.text());
        if (diff) {
            printDiff(source.name(), source.text(), formatted.get());
        } else if (!check) {
            skep().context().dataOut().print(formatted.get());
        }
    }

    private void formatFile(Path path) {
        String name = skep().displayPath(path).toString();
        FormatTargets.FormattedFile outcome = FormatTargets.format(path, name);
        Optional<String> formatted =
                formattedTextOrReportErrors(outcome).filter(text -> !text.equals(outcome.original()));
        if (formatted.isEmpty()) {
            return;
        }
        hasUnformatted = true;
        if (list) {
            out().println(name);
        }
        if (diff) {
            printDiff(name, outcome.original(), formatted.get());
        }
        if (write && !check) {
            SourceFileWriter.write(path, formatted.get());
        }
    }

    private Optional<String> formattedTextOrReportErrors(FormatTargets.FormattedFile outcome) {
        if (outcome.formatted().isEmpty()) {
            hasErrors = true;
            // The lines of a variable file may contain secrets.
            boolean showSource = !outcome.source().name().endsWith(FormatTargets.VARIABLES_EXTENSION);
            Sources sources = name -> showSource ? Optional.of(outcome.source()) : Optional.empty();
            List<Diagnostic> problems = outcome.problems().stream()
                    .map(problem -> showSource ? problem : problem.redacted())
                    .toList();
            skep().context().printDiagnostics(problems, sources, noColor);
            err().flush();
        }
        return outcome.formatted();
    }

    private void printDiff(String name, String before, String after) {
        skep().context().dataOut().print(UnifiedDiff.of(name, before, after, style()));
    }

    private AnsiStyle style() {
        return skep().context().terminal().apply(noColor).style();
    }
}
