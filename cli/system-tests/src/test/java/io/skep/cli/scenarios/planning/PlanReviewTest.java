package io.skep.cli.scenarios.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.CommandFixture;
import io.skep.cli.simulated.SimulatedSkep;
import io.skep.cli.view.plan.ChangeBlock;
import io.skep.cli.view.plan.PlanSection;
import io.skep.cli.view.review.PlanMarkdown;
import io.skep.cli.view.review.PlanReview;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code skep show -html} and {@code -markdown}, and the example pipelines that use them. */
@Tag("long")
class PlanReviewTest extends CommandFixture {

    private static final String CANARY = "canary-5f1c9e";
    private static final String TOPOLOGY = """
            skep { name = "shop" }
            variable "password" { sensitive = true }
            host "one" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            secret "db" { value = var.password }
            service "web" {
              image = "nginx:1.27"
              env = {
                PASSWORD = "x-${var.password}"
                MARKUP   = "</pre><script>alert(1)</script> & \\u001b[31m é"
                LINES    = "```\\n  - item\\n````\\n@everyone\\n"
              }
            }
            hook "notify" {
              on          = ["after_join"]
              remote      = ["notify"]
              environment = { TOKEN = var.password }
            }
            output "password" {
              value     = var.password
              sensitive = true
            }
            """;

    @BeforeEach
    void setPassword() {
        skep = skep.with(Map.of("SKEP_VAR_password", CANARY));
    }

    @Test
    void the_users_text_stays_text_and_secrets_stay_out() throws IOException {
        save(TOPOLOGY);
        String page = succeed("show", "-html", "next.plan");
        String comment = succeed("show", "-markdown", "next.plan");

        assertThat(page)
                .startsWith("<!DOCTYPE html>")
                .contains(
                        "&lt;/pre&gt;&lt;script&gt;alert(1)&lt;/script&gt; &amp; \\u001b[31m &#233;",
                        "(sensitive value)")
                .doesNotContain(CANARY, "<script", "\u001b", "src=", "http:", "https:");
        assertThat(comment)
                .contains("**Plan: 5 to add", "`````diff\n", "(sensitive value)")
                .doesNotContain(CANARY, "\u001b");
        assertThat(comment.lines().filter(line -> line.contains("- item")))
                .singleElement()
                .asString()
                .startsWith(" ");
        assertThat(outsideCode(comment)).contains("Services (1)").doesNotContain("script", "@everyone");

        succeed("apply", "next.plan");
        skep = skep.with(Map.of("SKEP_VAR_password", CANARY + "-new"));
        save(TOPOLOGY);
        assertThat(List.of(succeed("show", "-html", "next.plan"), succeed("show", "-markdown", "next.plan")))
                .allSatisfy(text ->
                        assertThat(text).contains("PASSWORD", "rolling update").doesNotContain(CANARY));
    }

    @Test
    void the_hooks_that_will_run_are_listed() throws IOException {
        save("""
                host "web" {
                  count = 12
                  driver "simulated" {}
                }
                hook "notify" {
                  on     = ["after_create"]
                  remote = ["notify"]
                }
                """);

        for (String format : List.of("-html", "-markdown", "-no-color")) {
            assertThat(succeed("show", format, "next.plan"))
                    .contains("Hooks that will run", "hook.notify runs on after_create for web-0, ", " and 2 more");
            assertThat(succeed("show", format, "-full", "next.plan"))
                    .containsPattern("runs on after_create for (web-\\d+, ){11}web-\\d+");
        }
    }

    @Test
    void no_view_and_no_schema_has_the_secret() throws IOException {
        save(TOPOLOGY);
        succeed("apply", "next.plan");
        skep = skep.with(Map.of("SKEP_VAR_password", CANARY + "-new"));
        save(TOPOLOGY);

        for (String command : List.of(
                "show next.plan",
                "show -full next.plan",
                "show -json next.plan",
                "show -html -full next.plan",
                "show -markdown -full next.plan",
                "plan -json",
                "plan -destroy")) {
            assertThat(succeed(command.split(" ", -1)))
                    .as(command)
                    .contains("secret.db")
                    .doesNotContain(CANARY);
        }
        assertThat(succeed("schema")).contains("definitions").doesNotContain(CANARY);
    }

    @Test
    void names_in_the_impact_stay_text() throws IOException {
        String host =
                "host \"odd\" {\n for_each = toset([\"`<b>@team`\"])\n name = \"odd\"\n driver \"simulated\" {}\n}\n";
        save(host);
        succeed("apply", "next.plan");
        save("");

        assertThat(succeed("show", "-html", "next.plan"))
                .contains("&lt;b&gt;@team")
                .doesNotContain("<b>");
        assertThat(succeed("show", "-markdown", "next.plan")).contains("- `` `<b>@team` `` (the machine");
    }

    @Test
    void the_comment_for_500_hosts_fits_on_github() throws IOException {
        String hosts = """
                host "node" {
                  count = 500
                  driver "simulated" {}
                  engine { labels = { serial = "ééé-${count.index}" } }
                  swarm { role = count.index < 3 ? "manager" : "worker" }
                }
                """;
        save(hosts);

        String comment = succeed("show", "-markdown", "next.plan");
        String full = succeed("show", "-markdown", "-full", "next.plan");

        assertThat(comment)
                .contains(
                        "Plan: 501 to add",
                        "# 500 hosts will be created",
                        "# 497 nodes will be created",
                        "Engines (500)");
        assertThat(full).contains("Plan: 1501 to add", "+ engine.node[499]\n", "This comment is shortened");
        assertThat(List.of(comment, full)).allSatisfy(text -> {
            assertThat(text.getBytes(StandardCharsets.UTF_8).length).isLessThan(65_536);
            assertThat(outsideCode(text)).doesNotContain("engine.node");
        });
    }

    @Test
    void a_section_that_is_too_long_even_as_a_list_is_cut() {
        ChangeBlock block = new ChangeBlock("+", 1, "host." + "é".repeat(100), "x".repeat(300) + "\n");
        PlanSection section = new PlanSection(
                "Hosts", Stream.generate(() -> block).limit(2000).toList());

        String comment = PlanMarkdown.render(
                new PlanReview("shop", "Plan", List.of(), List.of(), List.of(section, section), Optional.empty()));

        assertThat(comment.getBytes(StandardCharsets.UTF_8).length).isBetween(40_000, 65_536);
        assertThat(outsideCode(comment)).containsPattern("and \\d+ more").contains("This comment is shortened");
    }

    @ParameterizedTest
    @CsvSource({
        "-html, requires a saved plan",
        "-markdown -json next.plan, cannot be combined",
        "-html -markdown next.plan, cannot be combined",
        "-html -tree next.plan, Remove that flag"
    })
    void refuses_flags_that_make_no_sense_together(String flags, String message) {
        SimulatedSkep.RunResult result = skep.run(("show " + flags).split(" ", -1));

        assertThat(result.exit()).isEqualTo(1);
        assertThat(result.err()).contains(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"github-actions.yml", "gitlab-ci.yml"})
    void the_commands_of_a_pipeline_work_and_publish_no_secret(String name) throws IOException {
        skep = skep.with(Map.of("SKEP_VAR_password", CANARY, "SKEP_STATE_PASSPHRASE", "not-a-secret-fixture"));
        Files.writeString(directory.resolve("main.hcl"), TOPOLOGY);
        String pipeline = Files.readString(Path.of(System.getProperty("skep.home"), "docs/guides/ci", name));
        List<String> commands = Pattern.compile("(?m)^ +skep ([^|>\\n]+)")
                .matcher(pipeline)
                .results()
                .map(command -> command.group(1).strip())
                .toList();

        assertThat(commands).hasSize(6);
        assertThat(commands.get(4))
                .as("the job that applies starts without providers")
                .startsWith("init ");
        for (String command : commands) {
            SimulatedSkep.RunResult result = skep.run(command.split(" ", -1));
            assertThat(result.exit()).as(result.err()).isEqualTo(command.contains("-detailed-exitcode") ? 2 : 0);
            assertThat(result.out()).doesNotContain(CANARY);
        }
        assertThat(directory.resolve("next.plan")).content().doesNotContain(CANARY, "nginx");
        assertThat(succeed("plan")).contains("No changes.");
    }

    @Test
    void the_workflow_uses_only_actions_that_run_on_node_24() throws IOException {
        Map<String, Integer> firstVersions = Map.of("checkout", 5, "upload-artifact", 6, "download-artifact", 7);
        String workflow =
                Files.readString(Path.of(System.getProperty("skep.home"), "docs/guides/ci/github-actions.yml"));

        assertThat(Pattern.compile("uses: actions/([\\w-]+)@v(\\d+)")
                        .matcher(workflow)
                        .results())
                .isNotEmpty()
                .allSatisfy(use -> assertThat(Integer.parseInt(use.group(2)))
                        .as(use.group())
                        .isGreaterThanOrEqualTo(firstVersions.get(use.group(1))));
    }

    /** Returns the lines outside fenced code blocks, each of which ends at the first fence that is as long as its own. */
    private static String outsideCode(String markdown) {
        return markdown.replaceAll("(?ms)^(`{3,})\\w+\\n.*?^ {0,3}\\1`*$", "");
    }

    private void save(String topology) throws IOException {
        Files.writeString(directory.resolve("main.hcl"), topology);
        succeed("plan", "-summary", "-out=next.plan");
    }
}
