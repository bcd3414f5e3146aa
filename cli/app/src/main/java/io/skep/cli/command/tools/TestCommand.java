package io.skep.cli.command.tools;

import io.skep.cli.context.CommandContext;
import io.skep.cli.context.Workspaces;
import io.skep.cli.report.HumanTestReporter;
import io.skep.cli.report.JsonTestReporter;
import io.skep.cli.report.JunitTestReporter;
import io.skep.cli.session.EvaluatingCommand;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.testrunner.TestEvent;
import io.skep.cli.testrunner.TestFileRunner;
import io.skep.cli.view.plan.json.PlanJson;
import io.skep.cli.view.progress.JsonProgress;
import io.skep.plans.testing.TestFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs the topology's test files against simulated infrastructure. Contacts no host and does not change the state. */
@Command(
        name = "test",
        description = {
            "Run *.skeptest.hcl files against simulated hosts.",
            "Tests never use real hosts, regardless of the topology's drivers, and providers are mocked. Exits with 1 if a test fails."
        },
        footer = {"  skep test", "  skep test -filter=tests/repair.skeptest.hcl -verbose"})
public final class TestCommand extends EvaluatingCommand {

    @Option(
            names = "--test-directory",
            defaultValue = TestFiles.DEFAULT_DIRECTORY,
            paramLabel = "DIR",
            description = "A directory with test files, in addition to the topology's own. Default: tests.")
    private Path directory = Path.of(TestFiles.DEFAULT_DIRECTORY);

    @Option(names = "--filter", paramLabel = "FILE", description = "Run only this test file. Repeatable.")
    private final List<String> filters = new ArrayList<>();

    @Option(names = "--verbose", description = "Show the plan or the resulting state of each run.")
    private boolean verbose;

    @Option(names = "--json", description = "Print one JSON object per line.")
    private boolean json;

    @Option(
            names = "--junit-xml",
            paramLabel = "FILE",
            description = "Also write the results to this file, as JUnit XML.")
    private @Nullable Path junit;

    @Option(names = "--no-color", description = "Disable colored output. NO_COLOR in the environment does the same.")
    private boolean noColor;

    @Override
    public Integer call() throws InterruptedException {
        Workspaces.rejectIfMistyped(skep(), skep().workspace());
        Consumer<TestEvent> reporter = createReporter();
        TestFiles testFiles = TestFiles.read(skep().directory(), directory, filters);
        reporter.accept(new TestEvent.FilesRead(testFiles.problems().list(), testFiles.sources()));
        if (testFiles.problems().hasErrors()) {
            return ExitCode.FAILED.number();
        }
        boolean success = TestFileRunner.runAll(testFiles.files(), skep(), inputs(), reporter, PlanJson::toValue)
                .isSuccess();
        return (success ? ExitCode.SUCCESS : ExitCode.FAILED).number();
    }

    private Consumer<TestEvent> createReporter() {
        if (junit == null) {
            return consoleReporter();
        }
        Path reportFile = skep().directory().resolve(junit);
        return consoleReporter()
                .andThen(new JunitTestReporter(reportFile, skep().context().redactor()));
    }

    private Consumer<TestEvent> consoleReporter() {
        CommandContext context = skep().context();
        return json
                ? new JsonTestReporter(new JsonProgress(context.out(), context.clock()::now), verbose)
                : new HumanTestReporter(
                        context.components().get().types(),
                        context.out(),
                        context.err(),
                        context.terminal().apply(noColor),
                        verbose);
    }
}
