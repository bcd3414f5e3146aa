package io.skep.cli.command.tools;

import io.skep.cli.context.SkepCommand;
import io.skep.cli.files.SourceFileWriter;
import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.view.diff.UnifiedDiff;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.DiagnosticRenderer;
import io.skep.plans.hcl.diagnostic.Sources;
import io.skep.plans.text.SourceFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Lays out files of the language, changing only white space. A file with a syntax error stays as it is. */
@Command(
        name = "fmt",
        description = {"Format *.hcl and *.skepvars files.", "Changes only white space."},
        footer = {"  skep fmt", "  skep fmt -check -diff -recursive"})
public final class FmtCommand implements Callable<Integer> {
    private static final String INPUT = "-";

    @ParentCommand
    @SuppressWarnings("NullAway.Init") // set by picocli before call()
    private SkepCommand skep;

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
    private boolean noColour;

    private boolean refused;
    private boolean differed;

    @Override
    public Integer call() {
        if (targets.contains(INPUT)) {
            if (targets.size() > 1) {
                throw new UserError("- stands for standard input and is given alone.");
            }
            standardInput();
        } else {
            FormatTargets.below(skep.directory(), targets, recursive).forEach(this::file);
        }
        skep.around().out().flush();
        ExitCode exit = refused ? ExitCode.FAILED : check && differed ? ExitCode.UNFORMATTED : ExitCode.SUCCESS;
        return exit.number();
    }

    private void standardInput() {
        SourceFile source = FormatTargets.read(skep.around().in());
        Optional<String> formatted = formatted(FormatTargets.format(source));
        if (formatted.isEmpty()) {
            return;
        }
        differed = !formatted.get().equals(source.text());
        if (diff) {
            printDifference(source.name(), source.text(), formatted.get());
        } else if (!check) {
            skep.around().data().print(formatted.get());
        }
    }

    private void file(Path path) {
        String name = skep.seenFromShell(path).toString();
        FormatTargets.Outcome outcome = FormatTargets.format(path, name);
        Optional<String> formatted = formatted(outcome).filter(text -> !text.equals(outcome.written()));
        if (formatted.isEmpty()) {
            return;
        }
        differed = true;
        if (list) {
            skep.around().out().println(name);
        }
        if (diff) {
            printDifference(name, outcome.written(), formatted.get());
        }
        if (write && !check) {
            SourceFileWriter.write(path, formatted.get());
        }
    }

    private Optional<String> formatted(FormatTargets.Outcome outcome) {
        if (outcome.formatted().isEmpty()) {
            refused = true;
            // Lines of a file of variables may be secrets.
            boolean shown = !outcome.source().name().endsWith(FormatTargets.VARIABLES);
            Sources sources = name -> shown ? Optional.of(outcome.source()) : Optional.empty();
            DiagnosticRenderer text = new DiagnosticRenderer(sources, paint().ofDiagnostics(), 78);
            for (Diagnostic problem : outcome.problems()) {
                skep.around().err().println(text.render(shown ? problem : problem.redacted()));
            }
            skep.around().err().flush();
        }
        return outcome.formatted();
    }

    private void printDifference(String name, String before, String after) {
        skep.around().data().print(UnifiedDiff.of(name, before, after, paint()));
    }

    private AnsiStyle paint() {
        return skep.around().terminal().apply(noColour).paint();
    }
}
