package io.skep.cli.scenarios.providers;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.provider.FakeCloudProvider;
import io.skep.plans.simulated.Fate;
import io.skep.plans.testing.ExpectedWarnings;
import io.skep.plans.warning.ProviderWarnings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a failed change leaves in the state, and what the advice then repeats. */
@Tag("long")
class UnfinishedChangesTest {
    private static final String CREATE_FIRST = "lifecycle { create_before_destroy = true }";
    private static final String PAGE = object("page", "old", CREATE_FIRST)
            + object("link", "link", "target = fake_object.page.id")
            + object("note", "note", "value = fake_object.page.id");

    private final FakeCloudProvider provider = new FakeCloudProvider(Fate.NONE);
    private ProviderProject project;

    @BeforeEach
    void createProject(@TempDir Path directory) {
        project = new ProviderProject(directory, Components.real().with(provider));
    }

    private static String object(String label, String name, String... lines) {
        return "resource \"fake_object\" \"%s\" {\nname = \"%s\"\n%s\n}\n"
                .formatted(label, name, String.join("\n", lines));
    }

    private String failedApply(String... flags) {
        return project.run(
                ExitCode.PARTIAL.number(),
                Stream.concat(Stream.of("apply", "-auto-approve"), Stream.of(flags))
                        .toArray(String[]::new));
    }

    private static String advice(String output) {
        return output.substring(output.indexOf("Next step"));
    }

    @Test
    void a_failed_create_leaves_the_old_object_current() throws IOException {
        String topology = object("page", "old", CREATE_FIRST) + object("note", "note", "value = fake_object.page.id");
        project.write(topology).apply();
        provider.reject("new");
        project.write(topology.replace("old", "new"));
        failedApply();
        assertThat(project.run(0, "state", "list")).doesNotContain("~");
        project.write(topology).assertNoChanges();
    }

    @Test
    void a_create_that_never_starts_leaves_the_old_object_current() throws IOException {
        project.write(object("page", "old", CREATE_FIRST)).apply();
        provider.reject("first");
        project.write(
                object("first", "first") + object("page", "new", CREATE_FIRST, "depends_on = [fake_object.first]"));
        failedApply();
        project.write(object("page", "old", CREATE_FIRST)).apply();
        assertThat(provider.changes()).containsExactly("create old");
    }

    @Test
    void a_tainted_replacement_is_the_one_that_is_destroyed() throws IOException {
        project.write(PAGE).apply();
        provider.failHalfway("new");
        project.write(PAGE.replace("old", "new"));
        failedApply();
        provider.failHalfway("");
        project.write(PAGE).apply();
        assertThat(provider.changes())
                .containsOnlyOnce("create old", "destroy new")
                .doesNotContain("destroy old", "update note");
        project.assertNoChanges();
    }

    @Test
    void a_stopped_create_is_a_possible_orphan() throws IOException {
        provider.reject("a");
        provider.stop();
        project.write(object("a", "a"));
        assertThat(failedApply()).contains("was stopped before it returned the object");
        assertThat(project.run(1, "plan")).contains("Possible orphan");
    }

    @Test
    void an_interrupted_replacement_is_not_repeated_unasked_and_can_be_undone() throws IOException {
        project.write(object("page", "old", CREATE_FIRST)).apply();
        provider.reject("new");
        provider.stop();
        project.write(object("page", "new", CREATE_FIRST));
        assertThat(advice(failedApply("-replace=fake_object.page"))).doesNotContain("-replace");
        assertThat(project.run(1, "plan")).contains("Possible orphan", "-replace=fake_object.page");
        assertThat(project.run(0, "plan", "-replace=fake_object.page")).contains("must be replaced");

        ExpectedWarnings.assertRaised(
                ProviderWarnings.POSSIBLE_ORPHAN,
                project.write(object("page", "old", CREATE_FIRST)).apply());
        assertThat(provider.changes()).containsExactly("create old");
        project.assertNoChanges();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void the_advice_repeats_only_the_replacements_that_are_not_done(boolean saved) throws IOException {
        project.write(object("a", "a${count.index}", "count = 2", CREATE_FIRST) + object("b", "b") + object("c", "c"))
                .apply();
        provider.reject("a1");
        provider.failHalfway("c");
        String option = "-replace=fake_object.*";
        project.run(0, "plan", "-out=next.plan", option);

        assertThat(advice(failedApply(saved ? "next.plan" : option)))
                .contains("-replace=fake_object.a[1]", "-replace=fake_object.c")
                .doesNotContain("a[0]", "fake_object.b", "*");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void the_advice_keeps_a_triggered_replacement(boolean createFirst) throws IOException {
        String topology = object("t", "t-old")
                + object("mid", "mid-old", "value = fake_object.t.id")
                + object(
                        "key",
                        "key",
                        "depends_on = [fake_object.mid]",
                        "lifecycle {",
                        "create_before_destroy = " + createFirst,
                        "replace_triggered_by = [fake_object.t]",
                        "}");
        project.write(topology).apply();
        provider.reject("mid-new");
        project.write(topology.replace("old", "new"));

        assertThat(advice(failedApply())).contains("-replace=fake_object.key");
        provider.reject("");
        project.apply("-replace=fake_object.key");
        assertThat(provider.changes()).containsOnlyOnce("destroy key");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-target=fake_object.a", "-exclude=fake_object.b"})
    void the_advice_keeps_to_what_a_saved_plan_selected(String option) throws IOException {
        provider.reject("a");
        project.write(object("a", "a") + object("b", "b")).run(0, "plan", "-out=next.plan", option);

        assertThat(advice(failedApply("next.plan"))).contains(option);
    }

    @Test
    void the_advice_names_no_target_that_is_gone() throws IOException {
        // The removal goes first only because b takes its name.
        project.write(object("a", "new") + object("b", "b") + object("c", "c")).apply();
        provider.reject("new");
        project.write(object("b", "new") + object("c", "c"));

        assertThat(advice(failedApply("-target=fake_object.a", "-target=fake_object.b")))
                .contains("-target=fake_object.b")
                .doesNotContain("fake_object.a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", TAG = \"first\""})
    void an_ignored_entry_of_an_unknown_map_costs_no_other_entry(String tag) throws IOException {
        String topology = """
                host "m" {
                  driver "simulated" {}
                  engine {}
                  swarm { role = "manager" }
                }
                service "web" {
                  image = "web:1"
                  env   = jsondecode(jsonencode({ A = fake_object.a.id, B = "b"%s }))
                  lifecycle { ignore_changes = [env["TAG"], env["OTHER"]] }
                }
                """;
        project.write(object("a", "old") + topology.formatted(tag)).apply();

        project.write(object("a", "new") + topology.formatted(", TAG = \"second\""))
                .apply();

        String stored = project.run(0, "state", "show", "service.web");
        assertThat(stored).contains("id2", "\"b\"").doesNotContain("second");
        assertThat(stored.contains("first")).isEqualTo(!tag.isEmpty());
        project.assertNoChanges();
    }

    @Test
    void the_advice_does_not_erase_a_volume_twice() throws IOException {
        String topology = """
                host "m" {
                  driver "simulated" {}
                  engine {}
                  swarm { role = "manager" }
                }
                volume "db" { host = host.m }
                """;
        project.write(topology).apply();
        provider.reject("late");
        project.write(topology + object("late", "late", "depends_on = [volume.db]"));
        assertThat(advice(failedApply("-replace=volume.db"))).doesNotContain("-replace");
    }

    @Test
    void an_unplanned_secret_is_not_stored_in_clear_and_its_object_is_kept() throws IOException {
        String topology = "resource \"fake_account\" \"a\" {\nname = \"a\"\nvalue = \"one\"\n}\n";
        project.write(topology).apply();
        project.write(topology.replace("one", "two"));
        assertThat(failedApply()).contains("state rekey").doesNotContain("unplanned-secret");
        assertThat(project.stored()).doesNotContain("unplanned-secret");
        assertThat(project.run(1, "plan")).contains("the state is not encrypted");
        assertThat(project.run(0, "state", "show", "fake_account.a")).contains("id1", "two");
    }
}
