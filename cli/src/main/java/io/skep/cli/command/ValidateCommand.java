package io.skep.cli.command;

import io.skep.cli.ExitCode;
import io.skep.cli.Rooms;
import io.skep.cli.Skep;
import io.skep.cli.show.DiagnosticJson;
import io.skep.cli.show.Paint;
import io.skep.cli.tests.TestFiles;
import io.skep.plans.text.Diagnostic;
import io.skep.plans.text.DiagnosticText;
import io.skep.plans.text.Severity;
import io.skep.plans.text.Sources;
import io.skep.plans.topology.Given;
import io.skep.plans.topology.UnsetVariable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Checks the topology and its test files without looking at anything: not at the state, not at a host. */
@Command(
        name = "validate",
        description = {"Check the topology and its tests for errors.", "Reads neither the state nor any host."},
        footer = "  skep validate")
public final class ValidateCommand implements Callable<Integer> {
    @ParentCommand
    @SuppressWarnings("NullAway.Init") // set by picocli before call()
    private Skep skep;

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
        Surroundings around = skep.around();
        Rooms rooms = around.rooms().get();
        Checked checked = check(rooms);
        Project project = checked.project();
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
            Paint paint = around.terminal().apply(noColour).paint();
            DiagnosticText text = new DiagnosticText(sources, paint.ofDiagnostics(), 78);
            problems.forEach(each -> around.err().println(text.render(each)));
            if (valid) {
                around.out().println(paint.green("The topology is valid.") + " " + project.contents());
            }
        }
        return (valid ? ExitCode.SUCCESS : ExitCode.FAILED).number();
    }

    private record Checked(Project project, List<Diagnostic> problems) {}

    /** Variables without a value count as unknown, as in Terraform. Where that is not enough, as for a count, they are reported as missing. */
    private Checked check(Rooms rooms) {
        List<Given> given = new ArrayList<>(variables.given(skep.directory()));
        Project project = Project.read(skep, rooms, List.copyOf(given));
        List<UnsetVariable> unset = project.reader().unsetVariables();
        if (!unset.isEmpty()) {
            unset.forEach(variable -> given.add(variable.unknown()));
            Project withUnknowns = Project.read(skep, rooms, given).unresolved();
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
