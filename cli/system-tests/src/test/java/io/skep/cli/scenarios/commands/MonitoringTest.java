package io.skep.cli.scenarios.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.cli.scenarios.settings.TimersTest;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.swarm.fake.FakeSwarm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests {@code skep status -prometheus} and the example alert rules. Tests that need promtool are tagged {@code lab}. */
class MonitoringTest extends FleetFixture {

    private static final Path HOME = Path.of(System.getProperty("skep.home"));
    private static final Path RULES = HOME.resolve("examples/monitoring/alerts.yml");
    private static final String TOPOLOGY = """
            skep {
              name          = "shop"
              expires_after = "8h"
            }
            host "m" {
              for_each = toset(["a", "b", "c"])
              driver "simulated" {}
              engine {
                tls { listen = "0.0.0.0" }
              }
              swarm { role = "manager" }
            }
            tls { clients = ["alice"] }
            volume "db" {
              host = host.m["a"]
              backup {
                repository = "s3:https://s3.example.org/backups"
                password   = sensitive(file("password"))
                drill { command = ["true"] }
              }
            }
            network "back" { subnet = "10.20.0.0/28" }
            service "web" {
              image    = "web:1"
              replicas = 2
              networks = [network.back]
            }
            service "report" {
              image    = "tool:1"
              mode     = "replicated-job"
              schedule = "@daily"
              mount {
                source = volume.db.name
                target = "/data"
              }
            }
            """;

    @BeforeEach
    void setUp() throws IOException {
        writeTopology(TOPOLOGY);
        write("password", "correct horse");
    }

    private void apply() {
        succeed("apply", "-auto-approve");
    }

    private String metrics() {
        RunResult result = expect(0, "status", "-prometheus");
        assertThat(result.err()).isEmpty();
        assertThat(result.out().lines()).allMatch(line -> line.matches("# (HELP|TYPE) .*|skep_\\w+\\{.*} -?\\d+"));
        return result.out();
    }

    /** Returns the metrics without the labels that all of them have. */
    private String shortMetrics() {
        return metrics()
                .replaceAll("topology=\"shop\",workspace=\"default\",?", "")
                .replace("{}", "");
    }

    /** Also runs the job, a backup and a drill, so that every metric has a sample. */
    private void causeDrift() {
        world.write("a", "/var/lib/skep/timers/volume-db.backup/good", "1767225600");
        world.write("a", "/var/lib/skep/timers/volume-db.backup-drill/good", "1767225600");
        for (FakeSwarm swarm : world.swarms()) {
            TimersTest.start(swarm, "report");
            swarm.objects("services").stream()
                    .filter(service -> service.at("/Spec/Name").asString().equals("web"))
                    .forEach(service -> service.withObject("/Spec/TaskTemplate/ContainerSpec")
                            .put("Image", "web:2"));
        }
    }

    private void cutManager(String name) {
        world.cut(name, Duration.ofHours(1));
    }

    @Test
    void follows_a_swarm_from_its_creation_to_the_loss_of_its_quorum() {
        assertThat(shortMetrics()).contains("skep_resources 0\n").doesNotContain("skep_swarm_up");
        apply();
        assertThat(shortMetrics())
                .contains(
                        "skep_swarm_up 1\n",
                        "skep_swarm_quorum_margin 1\n",
                        "skep_resources_drifted 0\n",
                        "skep_engine_up{host=\"a\",address=\"host.m[\\\"a\\\"]\"} 1\n",
                        "skep_service_tasks_running{service=\"web\",mode=\"replicated\",managed=\"true\"} 2\n",
                        "kind=\"tls_ca\"",
                        "kind=\"client\"",
                        "kind=\"engine\"");

        causeDrift();
        cutManager("c");
        assertThat(shortMetrics())
                .contains(
                        "skep_swarm_quorum_margin 0\n",
                        "skep_resource_drifted{address=\"service.web\"} 1\n",
                        "skep_engine_up{host=\"c\",address=\"host.m[\\\"c\\\"]\"} 0\n");

        cutManager("b");
        cutManager("a");
        assertThat(shortMetrics())
                .contains("skep_swarm_up 0\n", "skep_status_timestamp_seconds ")
                .doesNotContain("skep_swarm_quorum_margin", "skep_service_");
    }

    @Test
    void a_stopped_manager_is_down_until_it_is_started() {
        apply();

        succeed("stop", "c", "-auto-approve");
        assertThat(shortMetrics())
                .contains("skep_swarm_quorum_margin 0\n", "skep_host_up{host=\"c\",address=\"host.m[\\\"c\\\"]\"} 0\n");
        assertThat(skep.run("doctor", "-no-ports").out()).contains(" start c\n");

        succeed("start", "c", "-auto-approve");
        assertThat(shortMetrics()).contains("skep_swarm_quorum_margin 1\n");
    }

    @Test
    void the_rules_and_the_reference_name_the_metrics_that_skep_prints() throws IOException {
        apply();
        causeDrift();
        Set<String> printed = metricNames(metrics());

        assertThat(printed).containsAll(metricNames(Files.readString(RULES)));
        assertThat(metricNames(Files.readString(HOME.resolve("docs/reference/metrics.md"))))
                .isEqualTo(printed);
    }

    private static Set<String> metricNames(String text) {
        return Pattern.compile("skep_\\w+")
                .matcher(text)
                .results()
                .map(name -> name.group())
                .collect(Collectors.toSet());
    }

    @Test
    void refuses_flags_that_would_mix_other_output_in() {
        assertThat(skep.run("status", "-prometheus", "-json").err()).contains("either -prometheus or -json");
        assertThat(skep.run("status", "-prometheus", "-all-workspaces").err()).contains("describes one workspace");
    }

    @Test
    @Tag("lab")
    void promtool_accepts_the_metrics() throws IOException, InterruptedException {
        promtool(metrics(), "check", "metrics");
        apply();
        causeDrift();
        promtool(metrics(), "check", "metrics");
        world.names().forEach(this::cutManager);
        promtool(metrics(), "check", "metrics");
    }

    @Test
    @Tag("lab")
    void the_rules_are_valid_and_fire_when_they_should() throws IOException, InterruptedException {
        promtool("", "check", "rules", RULES.toString());
        promtool("", "test", "rules", RULES.resolveSibling("alerts-test.yml").toString());
    }

    /** Runs the promtool that {@code ./dev full} provides, and expects it to succeed. */
    private static void promtool(String input, String... args) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of(HOME.resolve("target/promtool/promtool").toString()));
        command.addAll(List.of(args));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (var stdin = process.getOutputStream()) {
            stdin.write(input.getBytes(StandardCharsets.UTF_8));
        }
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }
}
