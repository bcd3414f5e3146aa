package io.skep.cli.testrunner;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import io.skep.cli.report.HumanTestReporter;
import io.skep.cli.report.JsonTestReporter;
import io.skep.cli.report.JunitTestReporter;
import io.skep.cli.terminal.Terminal;
import io.skep.cli.view.progress.JsonProgress;
import io.skep.plans.core.runtime.Redactor;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.resource.Address;
import io.skep.plans.testing.TestFile;
import io.skep.plans.testing.TestFiles.TestFileReader;
import io.skep.plans.testing.TestRunResult;
import io.skep.plans.testing.TestStatus;
import io.skep.plans.testing.TestTotals;
import io.skep.plans.text.SourceFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how each reporter reports a teardown that left resources behind. */
class TeardownFailureTest {

    private static final TestFile FILE = new TestFileReader(new Diagnostics())
            .read(new SourceFile("a.skeptest.hcl", "run \"made\" {}\n"))
            .orElseThrow();

    @TempDir
    private Path directory;

    private static void reportFailedTeardown(Consumer<TestEvent> reporter) {
        reporter.accept(new TestEvent.FileStarted(FILE));
        reporter.accept(new TestEvent.RunFinished(
                FILE, TestRunResult.skipped(FILE.runs().getFirst())));
        reporter.accept(new TestEvent.TeardownFailed(
                FILE,
                List.of(Diagnostic.error("Destroy failed", "host.web: no route to host")),
                List.of(Address.of("host", "web"))));
        reporter.accept(new TestEvent.FileFinished(FILE, TestStatus.ERROR));
        reporter.accept(new TestEvent.TestsFinished(
                TestTotals.NONE.with(TestStatus.PASS).withFailedTeardown()));
    }

    @Test
    void text_output_lists_the_remaining_resources_and_fails_the_file() {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();

        reportFailedTeardown(new HumanTestReporter(
                Components.real().types(), new PrintWriter(out), new PrintWriter(err), Terminal.NONE, false));

        assertThat(err.toString())
                .contains(
                        "Error: Destroy failed",
                        "These resources were not destroyed after a.skeptest.hcl:\n  - host.web\n");
        assertThat(out.toString()).contains("a.skeptest.hcl... fail", "Failure! 1 passed, 0 failed.");
    }

    @Test
    void json_output_lists_the_remaining_resources() {
        StringWriter out = new StringWriter();

        reportFailedTeardown(new JsonTestReporter(new JsonProgress(new PrintWriter(out), () -> Instant.EPOCH), false));

        assertThat(out.toString())
                .contains(
                        "\"@testfile\":\"a.skeptest.hcl\",\"test_cleanup\":{\"failed_resources\":[{\"instance\":\"host.web\"}]}",
                        "\"summary\":\"Destroy failed\"",
                        "\"test_summary\":{\"status\":\"error\",\"passed\":1");
    }

    @Test
    void junit_report_lists_the_remaining_resources() throws IOException {
        reportFailedTeardown(new JunitTestReporter(directory.resolve("report.xml"), new Redactor()));

        assertThat(Files.readString(directory.resolve("report.xml")))
                .contains("<system-err>Error: Destroy failed", "Not destroyed: [host.web]");
    }
}
