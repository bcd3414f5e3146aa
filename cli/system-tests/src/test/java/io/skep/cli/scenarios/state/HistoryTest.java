package io.skep.cli.scenarios.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.commands.SignalsTest;
import io.skep.cli.scenarios.harness.FakeFleetCli.Result;
import io.skep.cli.scenarios.harness.FakeFleetFixture;
import io.skep.cli.warning.CommandWarnings;
import io.skep.plans.testing.ExpectedWarnings;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests {@code skep history}. {@link SignalsTest} covers runs that are still running, interrupted or killed. */
@Tag("long")
class HistoryTest extends FakeFleetFixture {

    private static final String THINGS = """
            thing "a" { color = "canary-red" }
            thing "b" { color = thing.a.id }
            """;
    private static final String NAMED = "skep { name = \"shop\" }\n" + THINGS;

    HistoryTest() {
        super(NAMED);
    }

    @BeforeEach
    void setUp() {
        cli.setEnvironment("SKEP_ACTOR", "ann");
    }

    private String succeed(String... args) {
        return cli.expect(0, args).out();
    }

    /** Returns a line for each run, with its changes. */
    private List<String> runs() {
        return JsonMapper.shared()
                .readTree(succeed("history", "-json"))
                .path("runs")
                .valueStream()
                .map(run -> fields(run, "serial", "user", "command", "result")
                        + run.path("changes")
                                .valueStream()
                                .map(change -> "; " + fields(change, "action", "address", "result"))
                                .collect(Collectors.joining()))
                .toList();
    }

    private static String fields(JsonNode object, String... names) {
        return Stream.of(names)
                .map(name ->
                        object.path(name).isNull() ? "-" : object.path(name).asString())
                .collect(Collectors.joining(" "));
    }

    @Test
    void lists_every_command_that_changed_something_even_after_destroy() {
        assertThat(succeed("history")).contains("The history is empty.");
        succeed("apply", "-auto-approve");
        succeed("apply", "-auto-approve");
        succeed("plan");
        cli.write("main.hcl", NAMED.replace("red", "blue"));
        cli.setEnvironment("SKEP_ACTOR", "bob");
        succeed("apply", "-auto-approve");
        succeed("state", "mv", "thing.b", "thing.c");
        succeed("state", "rm", "thing.c");
        succeed("destroy", "-auto-approve", "-target=thing.a");

        assertThat(runs())
                .containsExactly(
                        "5 bob destroy succeeded; delete thing.a done",
                        "4 bob state rm succeeded; forget thing.c done",
                        "3 bob state mv succeeded; move thing.c done",
                        "2 bob apply succeeded; update thing.a done",
                        "1 ann apply succeeded; create thing.a done; create thing.b done");
        assertThat(succeed("history", "-limit=2"))
                .containsPattern("5 .* bob@\\S+ +destroy +succeeded +1 destroyed")
                .contains("3 more.")
                .doesNotContain("apply");
        assertThat(succeed("history", "2"))
                .containsPattern("update +thing.a +done +color")
                .doesNotContain("canary");
        assertThat(succeed("history", "3")).contains("from thing.b");
        assertThat(cli.file(".skep/state/run-2.json")).content().doesNotContain("canary");
    }

    @Test
    void shows_how_far_a_failed_apply_got_and_why() {
        cli.fleet.fail("make thing.a", 100);
        assertThat(cli.run("apply", "-auto-approve").exit()).isNotZero();

        assertThat(runs()).containsExactly("1 ann apply failed; create thing.a failed; create thing.b not_started");
        assertThat(succeed("history", "1")).contains("1 failed, 1 not started", "Error: thing.a: ");
        assertThat(succeed("history", "1", "-json")).contains("\"errors\":[{\"address\":\"thing.a\"");
    }

    @Test
    void names_the_user_and_the_job_of_a_pipeline() {
        Map.of(
                        "SKEP_ACTOR",
                        "",
                        "GITHUB_ACTOR",
                        "eve",
                        "GITHUB_SERVER_URL",
                        "https://git.example",
                        "GITHUB_REPOSITORY",
                        "shop/ops",
                        "GITHUB_RUN_ID",
                        "7")
                .forEach(cli::setEnvironment);
        succeed("apply", "-auto-approve");

        assertThat(succeed("history", "1")).contains("eve@", "https://git.example/shop/ops/actions/runs/7");
    }

    @Test
    void each_workspace_has_its_own_history() {
        succeed("workspace", "new", "staging");
        succeed("workspace", "select", "default");
        succeed("apply", "-auto-approve", "-workspace=staging");
        assertThat(runs()).isEmpty();

        cli.setEnvironment("SKEP_WORKSPACE", "staging");
        assertThat(runs()).singleElement().asString().startsWith("1 ann apply succeeded");
    }

    @Test
    void moves_to_a_backend_with_the_state() throws IOException {
        succeed("apply", "-auto-approve");
        try (MockBackend backend = new MockBackend()) {
            cli.write("main.hcl", "skep {\nname = \"shop\"\n" + backend.block("http") + "\n}\n" + THINGS);
            succeed("state", "migrate");

            assertThat(runs())
                    .containsExactly(
                            "2 ann state migrate succeeded",
                            "1 ann apply succeeded; create thing.a done; create thing.b done");
        }
    }

    @Test
    void is_encrypted_with_the_state() {
        succeed("apply", "-auto-approve");
        cli.setEnvironment("SKEP_STATE_PASSPHRASE", "correct horse battery");
        succeed("state", "rekey");

        assertThat(runs()).hasSize(2).allMatch(run -> run.contains(" ann "));
        assertThat(cli.file(".skep/state/run-1.json")).content().doesNotContain("thing.a");
        cli.setEnvironment("SKEP_STATE_PASSPHRASE", "");
        Result withoutKey = cli.expect(1, "history");
        assertThat(withoutKey.err()).contains("passphrase");
    }

    @Test
    void falls_back_to_the_journal_if_a_record_is_missing_or_damaged() throws IOException {
        succeed("apply", "-auto-approve");
        succeed("state", "rm", "thing.b");
        // An earlier release writes no record.
        Files.delete(cli.file(".skep/state/run-1.json"));
        Files.writeString(cli.file(".skep/state/run-2.json"), "{");

        assertThat(runs())
                .containsExactly(
                        "2 - state rm thing.b succeeded; forget thing.b done",
                        "1 - apply succeeded; create thing.a done; create thing.b done");
        String warned = cli.run("history").err();
        ExpectedWarnings.assertRaised(CommandWarnings.HISTORY_INCOMPLETE, warned);
        assertThat(warned).contains("Warning: ", "run-2.json is damaged");
        succeed("state", "rm", "thing.a");
    }

    @Test
    void rejects_an_unknown_run_and_a_negative_limit() {
        assertThat(cli.run("history", "7").err()).contains("Run 7 is not in the history.");
        assertThat(cli.run("history", "-limit=-1").err()).contains("Invalid value -limit=-1");
    }
}
