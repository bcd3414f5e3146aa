package io.skep.cli.report;

import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.testrunner.TestEvent;
import io.skep.cli.view.plan.json.PlanJson;
import io.skep.cli.view.progress.JsonProgress;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Sources;
import io.skep.plans.resource.Address;
import io.skep.plans.testing.TestFile;
import io.skep.plans.testing.TestRun;
import io.skep.plans.testing.TestRunResult;
import io.skep.plans.testing.TestStatus;
import io.skep.plans.testing.TestTotals;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Reports test progress and results as JSON lines, with the message types and keys of {@code terraform test -json}. */
public final class JsonTestReporter implements Consumer<TestEvent> {

    private final JsonProgress output;
    private final boolean verbose;

    /**
     * Creates a reporter and prints the version message.
     *
     * @param verbose whether to include the plan of each run, or the state after it
     */
    public JsonTestReporter(JsonProgress output, boolean verbose) {
        this.output = output;
        this.verbose = verbose;
        output.printVersion();
    }

    @Override
    public void accept(TestEvent event) {
        switch (event) {
            case TestEvent.TestsStarted(Collection<TestFile> files) -> printFiles(files);
            case TestEvent.FilesRead(Collection<Diagnostic> problems, Sources sources) ->
                problems.forEach(problem -> output.printDiagnostic(problem, sources));
            case TestEvent.FileStarted(TestFile file) -> printFileStatus(file, "starting", Optional.empty());
            case TestEvent.RunStarted(TestFile file, TestRun run) ->
                printRunStatus(file, run, "starting", Optional.empty());
            case TestEvent.RunFinished(TestFile file, TestRunResult result) -> printRun(file, result);
            case TestEvent.TeardownStarted(TestFile file) -> printFileStatus(file, "teardown", Optional.empty());
            case TestEvent.TeardownFailed(TestFile file, List<Diagnostic> problems, List<Address> remaining) ->
                printFailedTeardown(file, problems, remaining);
            case TestEvent.FileFinished(TestFile file, TestStatus status) ->
                printFileStatus(file, "complete", Optional.of(status));
            case TestEvent.TestsFinished(TestTotals totals) -> printTotals(totals);
        }
    }

    private void printFiles(Collection<TestFile> files) {
        JsonWriter.Fields runsByFile = JsonWriter.object();
        files.forEach(file -> runsByFile.with(
                file.name(), file.runs().stream().map(TestRun::name).toList()));
        int runCount = files.stream().mapToInt(file -> file.runs().size()).sum();
        output.printMessage(
                "Found " + files.size() + " test files and " + runCount + " runs",
                "test_abstract",
                JsonWriter.object().with("test_abstract", runsByFile));
    }

    private void printRun(TestFile file, TestRunResult result) {
        printRunStatus(file, result.run(), "complete", Optional.of(result.status()));
        JsonWriter.Fields location =
                locationFields(file).with("@testrun", result.run().name());
        if (verbose && result.state().isPresent()) {
            location.with(
                    "test_state", result.state().map(PlanJson::stateDocument).orElseThrow());
            output.printMessage("State after " + result.run().name(), "test_state", location);
        } else if (verbose && result.plan().isPresent()) {
            location.with(
                    "test_plan",
                    result.plan()
                            .map(plan -> PlanJson.planDocument(plan, Optional.empty()))
                            .orElseThrow());
            output.printMessage("Plan for " + result.run().name(), "test_plan", location);
        }
        result.diagnostics()
                .forEach(diagnostic -> output.printDiagnostic(
                        diagnostic,
                        result.sources(),
                        locationFields(file).with("@testrun", result.run().name())));
    }

    private void printFailedTeardown(TestFile file, List<Diagnostic> problems, List<Address> remaining) {
        problems.forEach(problem -> output.printDiagnostic(problem, Sources.NONE, locationFields(file)));
        List<JsonWriter.Fields> failedResources = remaining.stream()
                .map(address -> JsonWriter.object().with("instance", address.toString()))
                .toList();
        output.printMessage(
                "Resources not destroyed after " + file.name() + ": " + remaining.size(),
                "test_cleanup",
                locationFields(file)
                        .with("test_cleanup", JsonWriter.object().with("failed_resources", failedResources)));
    }

    private void printTotals(TestTotals totals) {
        output.printMessage(
                (totals.isSuccess() ? "Success! " : "Failure! ") + totals.summary() + ".",
                "test_summary",
                JsonWriter.object()
                        .with(
                                "test_summary",
                                JsonWriter.object()
                                        .with("status", totals.status().label())
                                        .with("passed", totals.passed())
                                        .with("failed", totals.failed())
                                        .with("errored", totals.errored())
                                        .with("skipped", totals.skipped())));
        output.close();
    }

    private void printFileStatus(TestFile file, String progress, Optional<TestStatus> status) {
        JsonWriter.Fields fields = JsonWriter.object().with("path", file.name()).with("progress", progress);
        status.ifPresent(finalStatus -> fields.with("status", finalStatus.label()));
        output.printMessage(
                file.name() + "... " + status.map(TestStatus::label).orElse(progress),
                "test_file",
                locationFields(file).with("test_file", fields));
    }

    private void printRunStatus(TestFile file, TestRun run, String progress, Optional<TestStatus> status) {
        JsonWriter.Fields fields = JsonWriter.object()
                .with("path", file.name())
                .with("run", run.name())
                .with("progress", progress);
        status.ifPresent(finalStatus -> fields.with("status", finalStatus.label()));
        output.printMessage(
                "  \"" + run.name() + "\"... " + status.map(TestStatus::label).orElse(progress),
                "test_run",
                locationFields(file).with("@testrun", run.name()).with("test_run", fields));
    }

    private static JsonWriter.Fields locationFields(TestFile file) {
        return JsonWriter.object().with("@testfile", file.name());
    }
}
