package io.skep.cli.view.progress;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.context.SkepVersion;
import io.skep.cli.view.plan.SamplePlans;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.runtime.Event;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.DiagnosticValue;
import io.skep.plans.resource.Address;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.value.Values;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class JsonProgressTest {
    private static final String RESOURCE = """
            "resource":{"addr":"host.w[\\"a\\"]","module":"","resource":"host.w[\\"a\\"]","implied_provider":"skep",\
            "resource_type":"host","resource_name":"w","resource_key":"a"}""";

    private final StringWriter output = new StringWriter();
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final JsonProgress progress = new JsonProgress(new PrintWriter(output), () -> now);

    @Test
    void the_first_line_reports_the_version() {
        progress.printVersion();

        assertThat(output).hasToString("""
                {"@level":"info","@message":"skep VERSION","@module":"skep.ui","@timestamp":"2026-01-01T00:00:00Z",\
                "type":"version","skep":"VERSION","ui":"1.2"}
                """.replace("VERSION", SkepVersion.NUMBER));
    }

    @Test
    void prints_drift_then_changes_then_a_summary() {
        Change change = SamplePlans.create("host.w[\"a\"]", SamplePlans.entries());
        progress.printPlan(
                SamplePlans.plan(
                        List.of(new Change.Delete(change.address(), SamplePlans.entries(), "gone")),
                        SamplePlans.outputs(),
                        change),
                SamplePlans.outputs());

        assertThat(bodies())
                .containsExactly(
                        "\"type\":\"resource_drift\",\"change\":{" + RESOURCE
                                + ",\"action\":\"delete\",\"why\":\"gone\"}}",
                        "\"type\":\"planned_change\",\"change\":{" + RESOURCE + ",\"action\":\"create\"}}",
                        "\"type\":\"change_summary\",\"changes\":{\"add\":1,\"change\":0,\"import\":0,\"remove\":0,"
                                + "\"operation\":\"plan\"},\"impact\":{\"drains\":[],\"undrained_restarts\":[],\"restart_causes\":{},\"hosts\":[],"
                                + "\"services\":[],\"services_complete\":true,\"unplaceable\":[],\"left_behind\":[],\"volumes\":[],\"quorum\":null,\"losses\":[]},"
                                + "\"releases\":[],\"silent_hosts\":[],\"deferred_changes\":[],\"unselected_changes\":[]}");
    }

    @Test
    void prints_start_progress_and_completion_of_a_resource() {
        Step step = SamplePlans.step("host.w[\"a\"]", "Make host a");
        progress.onEvent(new Event.StepStarted("1", step));
        now = now.plusSeconds(11);
        progress.tick();
        progress.onEvent(new Event.StepCompleted("1", step, Duration.ofSeconds(11)));
        progress.onEvent(new Event.ChangeCompleted(step.address(), "+"));

        assertThat(bodies())
                .extracting(line -> line.replace(RESOURCE, "R"))
                .containsExactly(
                        "\"type\":\"apply_start\",\"hook\":{R,\"action\":\"update\"}}",
                        "\"type\":\"apply_progress\",\"hook\":{R,\"action\":\"update\",\"elapsed_seconds\":0,\"step\":\"Make host a\",\"state\":\"started\"}}",
                        "\"type\":\"apply_progress\",\"hook\":{R,\"action\":\"update\",\"elapsed_seconds\":11,\"step\":\"Make host a\",\"state\":\"running\"}}",
                        "\"type\":\"apply_progress\",\"hook\":{R,\"action\":\"update\",\"elapsed_seconds\":11,\"step\":\"Make host a\",\"state\":\"done\"}}",
                        "\"type\":\"apply_complete\",\"hook\":{R,\"action\":\"update\",\"elapsed_seconds\":11}}");
    }

    @Test
    void prints_a_failed_step_as_an_error() {
        progress.onEvent(
                new Event.StepFailed("1", SamplePlans.step("host.web", "Make host web"), "no route", Duration.ZERO));

        assertThat(output.toString()).startsWith("{\"@level\":\"error\",\"@message\":\"host.web: no route\"");
        assertThat(bodies().getFirst()).startsWith("\"type\":\"apply_errored\"");
    }

    @Test
    void prints_refresh_events() {
        progress.onEvent(new Event.RefreshStarted(Address.parse("host.web")));
        progress.onEvent(new Event.RefreshFinished(Address.parse("host.web"), Duration.ZERO));

        assertThat(bodies())
                .extracting(line -> line.substring(0, line.indexOf(',')))
                .containsExactly("\"type\":\"refresh_start\"", "\"type\":\"refresh_complete\"");
    }

    @Test
    void a_diagnostic_includes_its_range_and_snippet() {
        SourceFile source = new SourceFile("main.hcl", "a = 1\nb = var.n\n");
        Diagnostic diagnostic = Diagnostic.error("Wrong value", "It is too big.", source.range(10, 15))
                .withValues(List.of(new DiagnosticValue("var.n", "9")))
                .withHint("Use less.");
        progress.printDiagnostic(diagnostic, _ -> Optional.of(source));

        assertThat(bodies().getFirst()).isEqualTo("""
                        "type":"diagnostic","diagnostic":{"severity":"error","summary":"Wrong value",\
                        "detail":"It is too big. Use less.","next_steps":[{"type":"manual","instruction":"Use less."}],\
                        "range":{"filename":"main.hcl",\
                        "start":{"line":2,"column":5,"byte":10},"end":{"line":2,"column":10,"byte":15}},\
                        "snippet":{"context":null,"code":"b = var.n","start_line":2,"highlight_start_offset":4,\
                        "highlight_end_offset":9,"values":[{"traversal":"var.n","statement":"is 9"}]}}}""");
    }

    @Test
    void omits_the_value_of_a_sensitive_output() {
        progress.printOutputs(SamplePlans.outputs("open", Values.text("x"), "shut", SamplePlans.SECRET));

        assertThat(bodies().getFirst())
                .isEqualTo("\"type\":\"outputs\",\"outputs\":{\"open\":{\"sensitive\":false,\"value\":\"x\"},"
                        + "\"shut\":{\"sensitive\":true,\"value\":null}}}");
    }

    /** Returns each printed line, starting at its {@code type} field. */
    private List<String> bodies() {
        return output.toString()
                .lines()
                .map(line -> line.substring(line.indexOf("\"type\"")))
                .toList();
    }
}
