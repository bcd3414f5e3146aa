package io.skep.cli.command.workflow;

import io.skep.cli.components.Components;
import io.skep.cli.context.CommandContext;
import io.skep.cli.context.LoadedTopology;
import io.skep.cli.context.SkepCommand;
import io.skep.cli.context.VariableOptions;
import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.testrunner.TestFiles;
import io.skep.cli.view.plan.DiagnosticJson;
import io.skep.plans.core.config.UnsetVariable;
import io.skep.plans.core.config.VariableInput;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.DiagnosticRenderer;
import io.skep.plans.hcl.diagnostic.Severity;
import io.skep.plans.hcl.diagnostic.Sources;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Checks the topology and its test files, without reading the state or contacting any host. */
@Command(
        name = "validate",
        description = {"Check the topology and its tests for errors.", "Reads neither the state nor any host."},
        footer = "  skep validate")
public final class ValidateCommand implements Callable<Integer> {
    @ParentCommand
    @SuppressWarnings("NullAway.Init") // set by picocli before call()
    private SkepCommand skep;

    @Mixin
    private final VariableOptions variables = new VariableOptions();

    @Option(names = "--json", description = "Print one JSON document.")
    private boolean json;

    @Option(
            names = "--test-directory",
            defaultValue = TestFiles.FOLDER,
            paramLabel = "DIR",
            description = "A directory with test files, in addition to the topology's own. Default: tests.")
    private Path tests = Path.of(TestFiles.FOLDER);

    @Option(names = "--no-tests", description = "Do not check test files.")
    private boolean noTests;

    @Option(names = "--no-color", description = "Disable colored output.")
    private boolean noColour;

    @Override
    public Integer call() {
        CommandContext around = skep.around();
        Components rooms = around.rooms().get();
        Checked checked = check(rooms);
        LoadedTopology project = checked.project();
        List<Diagnostic> problems = new ArrayList<>(checked.problems());
        Sources sources = project.sources();
        if (!noTests) {
            TestFiles found = TestFiles.read(skep.directory(), tests, List.of());
            problems.addAll(found.allProblems(project.topology(), project.reader(), project.policies()));
            sources = sources.or(found.sources());
        }
        boolean valid = valid(problems);
        if (json) {
            around.out().println(DiagnosticJson.document(problems, sources));
        } else {
            AnsiStyle paint = around.terminal().apply(noColour).paint();
            DiagnosticRenderer text = new DiagnosticRenderer(sources, paint.ofDiagnostics(), 78);
            problems.forEach(each -> around.err().println(text.render(each)));
            if (valid) {
                around.out().println(paint.green("The topology is valid.") + " " + project.contents());
            }
        }
        return (valid ? ExitCode.SUCCESS : ExitCode.FAILED).number();
    }

    private record Checked(LoadedTopology project, List<Diagnostic> problems) {}

    /**
     * Loads and checks the topology. Unset variables are treated as unknown, as in Terraform. If a known value is
     * required, as for a count, they are reported as missing.
     */
    private Checked check(Components rooms) {
        List<VariableInput> given = new ArrayList<>(variables.given(skep.directory()));
        LoadedTopology project = LoadedTopology.read(skep, rooms, List.copyOf(given));
        List<UnsetVariable> unset = project.reader().unsetVariables();
        if (!unset.isEmpty()) {
            unset.forEach(variable -> given.add(variable.unknown()));
            LoadedTopology withUnknowns = LoadedTopology.read(skep, rooms, given).unresolved();
            List<Diagnostic> problems = new ArrayList<>(withUnknowns.allProblems(rooms));
            if (valid(problems)) {
                unset.forEach(variable -> problems.add(variable.warning()));
                return new Checked(withUnknowns, problems);
            }
        }
        return new Checked(project, project.allProblems(rooms));
    }

    private static boolean valid(List<Diagnostic> problems) {
        return problems.stream().noneMatch(each -> each.severity() == Severity.ERROR);
    }
}
