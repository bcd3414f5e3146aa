package io.skep.cli.testrunner;

import io.skep.cli.context.SkepVersion;
import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.view.plan.PlanJson;
import io.skep.cli.view.progress.JsonProgress;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Sources;
import io.skep.plans.resource.Address;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Tells a program how tests go: JSON lines with the types and keys of {@code terraform test -json}. */
public final class JsonTestReporter implements TestReporter {

    private static final PlanJson JSON = new PlanJson(SkepVersion.NUMBER);

    private final JsonProgress lines;
    private final boolean verbose;

    /** @param verbose whether to tell the plan of each run, or the state that it leaves */
    public JsonTestReporter(JsonProgress lines, boolean verbose) {
        this.lines = lines;
        this.verbose = verbose;
        lines.version(SkepVersion.NUMBER);
    }

    @Override
    public void begin(Collection<TestFile> files) {
        JsonWriter.Fields all = JsonWriter.object();
        files.forEach(file ->
                all.with(file.name(), file.runs().stream().map(TestRun::name).toList()));
        int runs = files.stream().mapToInt(file -> file.runs().size()).sum();
        lines.line(
                "Found " + files.size() + " test files and " + runs + " runs",
                "test_abstract",
                JsonWriter.object().with("test_abstract", all));
    }

    @Override
    public void unreadable(Collection<Diagnostic> problems, Sources sources) {
        problems.forEach(each -> lines.diagnostic(each, sources));
    }

    @Override
    public void begin(TestFile file) {
        file(file, "starting", Optional.empty());
    }

    @Override
    public void begin(TestFile file, TestRun run) {
        run(file, run, "starting", Optional.empty());
    }

    @Override
    public void end(TestFile file, TestRunResult played) {
        run(file, played.run(), "complete", Optional.of(played.verdict()));
        JsonWriter.Fields where = where(file).with("@testrun", played.run().name());
        if (verbose && played.state().isPresent()) {
            where.with("test_state", played.state().map(JSON::stateDocument).orElseThrow());
            lines.line("State after " + played.run().name(), "test_state", where);
        } else if (verbose && played.plan().isPresent()) {
            where.with(
                    "test_plan",
                    played.plan()
                            .map(plan -> JSON.planDocument(plan, Optional.empty()))
                            .orElseThrow());
            lines.line("Plan of " + played.run().name(), "test_plan", where);
        }
        played.said()
                .forEach(each -> lines.diagnostic(
                        each,
                        played.sources(),
                        where(file).with("@testrun", played.run().name())));
    }

    @Override
    public void tearDown(TestFile file) {
        file(file, "teardown", Optional.empty());
    }

    @Override
    public void left(TestFile file, List<Diagnostic> problems, List<Address> left) {
        problems.forEach(each -> lines.diagnostic(each, Sources.NONE, where(file)));
        List<JsonWriter.Fields> failed = left.stream()
                .map(each -> JsonWriter.object().with("instance", each.toString()))
                .toList();
        lines.line(
                "Not destroyed after " + file.name() + ": " + left.size(),
                "test_cleanup",
                where(file).with("test_cleanup", JsonWriter.object().with("failed_resources", failed)));
    }

    @Override
    public void end(TestFile file, TestStatus verdict) {
        file(file, "complete", Optional.of(verdict));
    }

    @Override
    public void end(TestTotals totals) {
        lines.line(
                (totals.success() ? "Success! " : "Failure! ") + totals.text() + ".",
                "test_summary",
                JsonWriter.object()
                        .with(
                                "test_summary",
                                JsonWriter.object()
                                        .with("status", totals.verdict().word())
                                        .with("passed", totals.passed())
                                        .with("failed", totals.failed())
                                        .with("errored", totals.errored())
                                        .with("skipped", totals.skipped())));
        lines.close();
    }

    private void file(TestFile file, String progress, Optional<TestStatus> verdict) {
        JsonWriter.Fields fields = JsonWriter.object().with("path", file.name()).with("progress", progress);
        verdict.ifPresent(each -> fields.with("status", each.word()));
        lines.line(
                file.name() + "... " + verdict.map(TestStatus::word).orElse(progress),
                "test_file",
                where(file).with("test_file", fields));
    }

    private void run(TestFile file, TestRun run, String progress, Optional<TestStatus> verdict) {
        JsonWriter.Fields fields =
                JsonWriter.object().with("path", file.name()).with("run", run.name()).with("progress", progress);
        verdict.ifPresent(each -> fields.with("status", each.word()));
        lines.line(
                "  \"" + run.name() + "\"... " + verdict.map(TestStatus::word).orElse(progress),
                "test_run",
                where(file).with("@testrun", run.name()).with("test_run", fields));
    }

    private static JsonWriter.Fields where(TestFile file) {
        return JsonWriter.object().with("@testfile", file.name());
    }
}
