package io.skep.cli.scenarios.settings;

import static io.skep.plans.testing.ExpectedWarnings.assertRaised;
import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.provision.warning.SettingWarnings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How the URLs of {@code ping} blocks reach the hosts. A simulated timer never calls them. */
class PingsTest extends FleetFixture {
    private static final String TOPOLOGY = """
            variable "url" { sensitive = true }
            host "a" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            volume "db" {
              host = host.a
              backup {
                repository = "s3:https://s3.invalid/db"
                password   = substr(var.url, 0, 20)
                ping { success = "${var.url}/volume-db.backup" }
                drill {
                  command = ["true"]
                  ping { success = "${var.url}/volume-db.backup-drill" }
                }
              }
            }
            service "report" {
              image    = "tool:1"
              mode     = "replicated-job"
              schedule = "@daily"
              ping { success = "${var.url}/job-report" }
            }
            stack "shop" {
              compose     = "compose.yaml"
              environment = { URL = var.url }
            }
            """;
    private static final String TIMERS = "/var/lib/skep/timers/";

    private String url = "https://monitor.invalid/tiger-first";

    @BeforeEach
    void writeFiles() throws IOException {
        writeTopology(TOPOLOGY);
        Files.writeString(directory.resolve("compose.yaml"), """
                services:
                  mail:
                    image: tool:1
                    deploy: { mode: replicated-job }
                    x-skep: { schedule: "@daily", ping: { success: "${URL}/job-shop_mail" } }
                """);
    }

    @Test
    void urls_reach_their_timers_and_are_neither_shown_nor_stored() throws IOException {
        applyAndCompare();
        url = "https://monitor.invalid/tiger-second";
        applyAndCompare();
        world.write("a", TIMERS + "job-report/ping-success", "https://monitor.invalid/tiger-third");
        world.write("a", TIMERS + "volume-db.backup-drill/ping-success", "");
        applyAndCompare();

        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(Files.readString(file, StandardCharsets.ISO_8859_1))
                        .as("%s", file)
                        .doesNotContain("tiger");
            }
        }
    }

    @Test
    void init_hides_the_variable_of_a_ping() throws IOException {
        Files.delete(directory.resolve("main.hcl"));
        Files.writeString(directory.resolve(".env"), "COMPOSE_PROJECT_NAME=shop\nURL=" + url + "\n");
        output(0, "init", "-compose=compose.yaml", "-driver=simulated", "-count=1");

        assertThat(output(0, "plan", "-full"))
                .containsPattern("success += \\(sensitive value")
                .doesNotContain("tiger");
    }

    @Test
    void a_block_can_be_removed_and_added() throws IOException {
        applyAndCompare();
        writeTopology(TOPOLOGY.replaceAll("ping \\{.*", ""));
        run(0, "apply", "-auto-approve");
        for (String timer : new String[] {"job-report", "volume-db.backup", "volume-db.backup-drill"}) {
            assertThat(world.file("a", "/etc/skep/timers/" + timer).orElseThrow())
                    .doesNotContain("send_ping");
        }

        writeTopology(TOPOLOGY);
        applyAndCompare();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ${var.url}/job                    | https://monitor.invalid/job | would be stored in clear
            ${var.url}/volume-db.backup-drill | https://monitor.invalid/x   | would be stored in clear
            ${var.url}/volume                 | ${var.url}/a volume         | have no spaces
            schedule = "@daily"               | replicas = 1                | ping requires a schedule
            "${var.url}/job-report"           | null                        | ping needs a URL
            """)
    void a_mistake_is_refused(String from, String to, String error) throws IOException {
        writeTopology(TOPOLOGY.replace(from, to));

        assertThat(run(1, "plan", "-no-color")).contains(error);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /api/push/a?status=up&msg=OK&ping=?status=down | has status=up
            /api/push/a?status=up&msg=OK&ping=/fail        | has status=up
            /api/push/a?msg=OK?status=down                 | gives Uptime Kuma no status
            /api/push/a                                    | gives Uptime Kuma no status
            /check?create=1/fail                           | has /fail in its query
            /same                                          | is the one for success
            """)
    void a_failure_url_that_reports_success_is_refused(String ending, String reason) throws IOException {
        String output = planWithFailureUrls(8, ending);

        assertRaised(SettingWarnings.PING_HIDES_FAILURE, output);
        assertThat(output)
                .contains(
                        "in ping.failure of service.report " + reason,
                        "in ping.failure of service.shop_mail " + reason,
                        "in ping.failure of backup.db " + reason,
                        "in drill.ping.failure of backup.db " + reason);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/api/push/a?status=down", "/api/push/a?status=up&status=down", "/check/fail?create=1"})
    void a_failure_url_that_reports_failure_gets_no_warning(String ending) throws IOException {
        assertThat(planWithFailureUrls(0, ending)).doesNotContain(SettingWarnings.PING_HIDES_FAILURE.id());
    }

    @Test
    void a_failure_url_that_is_deployed_already_blocks_no_release() throws IOException {
        planWithFailureUrls(8, "/same");
        unwrappedOutput(0, "apply", "-var=url=" + url, "-auto-approve", "-accept=ping-hides-failure");
        Path compose = directory.resolve("compose.yaml");
        Files.writeString(compose, Files.readString(compose).replace("tool:1", "tool:2"));

        assertThat(run(0, "plan", "-full")).contains("tool:2");
    }

    private String planWithFailureUrls(int exitCode, String ending) throws IOException {
        writeTopology(TOPOLOGY.replaceAll(
                "ping \\{.*",
                Matcher.quoteReplacement(
                        "ping {\nsuccess = \"${var.url}/same\"\nfailure = \"${var.url}" + ending + "\"\n}")));
        Path compose = directory.resolve("compose.yaml");
        Files.writeString(
                compose, Files.readString(compose).replace("/job-shop_mail", "/same\", failure: \"${URL}" + ending));
        return run(exitCode, "plan", "-full");
    }

    private void applyAndCompare() {
        run(0, "plan", "-out=next.plan");
        run(0, "apply", "next.plan");
        for (String timer :
                new String[] {"volume-db.backup", "volume-db.backup-drill", "job-report", "job-shop_mail"}) {
            assertThat(world.file("a", TIMERS + timer + "/ping-success")).contains(url + "/" + timer);
        }
        run(0, "plan", "-detailed-exitcode");
    }

    private String run(int exitCode, String command, String argument) {
        String output = unwrappedOutput(exitCode, command, "-var=url=" + url, argument);
        assertThat(output).doesNotContain("tiger");
        return output;
    }
}
