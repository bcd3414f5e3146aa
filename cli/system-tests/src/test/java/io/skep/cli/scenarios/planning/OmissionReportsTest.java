package io.skep.cli.scenarios.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.testing.ExpectedWarnings;
import io.skep.plans.warning.PlanWarnings;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests that no run leaves a change out, or a host unread, without saying so (guarantee 24). */
@Tag("long")
class OmissionReportsTest extends SilentHostFixture {

    @BeforeEach
    void silence() throws IOException {
        declare("");
        applyAndSilence();
    }

    @Test
    void a_cluster_with_a_silent_host_is_never_called_unchanged() {
        List<String> outputs = List.of(
                output(2, "plan", "-detailed-exitcode"),
                output(2, "plan", "-detailed-exitcode", "-refresh-only"),
                output(2, "plan", "-detailed-exitcode", "-exclude=host.c"),
                output(2, "plan", "-expect-no-changes"),
                output(2, "rehearse", "-expect-no-changes"),
                apply(2, "-expect-no-changes"),
                apply(0, "-refresh=false"),
                apply(0));

        assertThat(outputs)
                .allSatisfy(text -> assertThat(text)
                        .containsOnlyOnce("host.c does not answer")
                        .doesNotContain("No changes", "matches the topology"));
    }

    @Test
    void strict_refuses_the_hazard_unless_the_host_accepts_it() throws IOException {
        edit("web:1", "web:2");
        ExpectedWarnings.assertRaised(PlanWarnings.HOST_SILENT, apply(8, "-strict"));

        edit("# node c", "\n accept_warnings = { host-silent = \"Its disk is being replaced.\" }");
        apply(0, "-strict");
    }

    @Test
    void an_apply_names_its_deferred_changes_last_also_if_it_has_nothing_else_to_do() throws IOException {
        editEngineOfC();
        edit("web:1", "web:2");

        for (String text : List.of(apply(6), apply(6))) {
            assertThat(text.lines().toList().getLast())
                    .startsWith("skep deferred 2 changes, because c does not answer: engine.c");
            assertThat(text).doesNotContain("Apply complete!");
        }
        assertThat(succeed("history")).contains("1 changed, 2 deferred");
    }

    @Test
    void every_view_of_a_saved_plan_has_the_deferred_changes() throws IOException {
        editEngineOfC();

        JsonNode plan = plan();

        assertThat(plan.path("complete").asBoolean()).isFalse();
        assertThat(plan.at("/silent_hosts/0").asString()).isEqualTo("host.c");
        assertThat(plan.at("/deferred_changes/0").toString()).isEqualTo("""
                {"address":"engine.c","action":"update","attributes":["log_driver"],\
                "reason":"it needs c, which does not answer","waits_for":[],"holds_back":["node.c"]}""");
        for (String view : List.of("-no-color", "-markdown", "-html")) {
            assertThat(succeed("show", view, "next.plan"))
                    .contains("~ engine.c (log_driver): it needs c, which does not answer.", "holds back ~ node.c");
        }
    }

    @Test
    void the_last_json_event_of_an_apply_has_the_deferred_changes() throws IOException {
        editEngineOfC();

        String lines = expect(6, "apply", "-auto-approve", "-json").out();

        JsonNode last = JsonMapper.shared().readTree(lines.lines().toList().getLast());
        assertThat(last.path("type").asString()).isEqualTo("deferred_summary");
        assertThat(last.path("deferred_changes").findValuesAsString("address")).contains("engine.c");
        assertThat(last.at("/next_steps/0/instruction").asString()).startsWith("Bring c back online.");
        assertThat(last.at("/next_steps/1/arguments/0").asString()).isEqualTo("apply");
    }

    @Test
    void a_saved_plan_applies_only_while_the_host_is_still_silent() throws IOException {
        editEngineOfC();
        edit("web:1", "web:2");
        plan();
        assertThat(output(6, "apply", "next.plan")).contains("skep deferred 2 changes");
        assertThat(succeed("ps")).contains("web:2");

        plan();
        world.bringBack("c");
        assertThat(output(5, "apply", "next.plan")).contains("host.c did not answer when it was created");
    }

    @Test
    void target_and_exclude_name_what_they_leave_out_and_exit_with_0() throws IOException {
        edit("web:1", "web:2");

        for (String option : List.of("-exclude=host.c", "-target=host.a")) {
            assertThat(apply(0, option)).contains("~ service.web", "left out 1 change: service.web.");
        }
        world.bringBack("c");
        assertThat(succeed("plan", "-target=host.a", "-detailed-exitcode")).doesNotContain("matches the topology");
        assertThat(plan("-target=host.a").at("/unselected_changes/0/address").asString())
                .isEqualTo("service.web");
    }

    @Test
    void a_rehearsal_says_that_its_copy_has_every_host() throws IOException {
        editEngineOfC();
        edit("web:1", "web:2");

        assertThat(unwrappedOutput(0, "rehearse")).contains("A host does not answer, but its copy does.");
    }

    @Test
    void an_apply_without_a_refresh_works_around_the_host() throws IOException {
        editEngineOfC();
        edit("web:1", "web:2");

        apply(6, "-refresh=false");

        assertThat(succeed("ps")).contains("web:2");
    }

    @Test
    void a_saved_plan_without_a_refresh_applies_unless_it_needs_the_host() throws IOException {
        edit("web:1", "web:2");
        plan("-refresh=false");
        succeed("apply", "next.plan");

        editEngineOfC();
        plan("-refresh=false");
        assertThat(output(5, "apply", "next.plan")).contains("must wait for host.c");
    }
}
