package io.skep.cli.scenarios.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.plans.simulated.Fate;
import io.skep.swarm.engineapi.document.SwarmTask;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Whether a plan says rightly that a service keeps serving, or will be down. */
@Tag("long")
class ServiceOutlookTest extends FleetFixture {

    private static final String THREE_HOSTS = "[\"a\", \"b\", \"c\"]";
    private static final String ON_VOLUME = "mount { source = volume.data.name  target = \"/data\" }";
    private static final String START_FIRST = "update { order = \"start-first\" }";

    private final AtomicLong fewestTasks = new AtomicLong(Long.MAX_VALUE);
    private volatile boolean isWatching;

    @Override
    public Fate fate() {
        return beforeEachCall((_, _) -> {
            if (isWatching) {
                fewestTasks.accumulateAndGet(runningTasks(), Math::min);
            }
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                          | down        | stops_first
            update { order = "start-first" }            | serving     | starts_first
            replicas = 2                                | serving     | rolls
            replicas = 2; update { parallelism = 2 }    | down        | stops_first
            replicas = 3; update { parallelism = 0 }    | down        | stops_first
            mode = "global"                             | serving     | rolls
            replicas = 0                                | not_serving | idle
            mode = "replicated-job"                     | not_serving | job_runs
            """)
    void a_release_follows_the_update_settings(String settings, String availability, String reason) throws IOException {
        deploy(THREE_HOSTS, "start-first", settings);

        assertOutlook(outlook("-var=tag=2"), availability, reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a b c | start-first | ''                                 | down        | moves_with_gap
            a b c | all         | ''                                 | serving     | moves
            a b c | start-first | update { order = "start-first" }   | serving     | moves
            a b c | none        | update { order = "start-first" }   | down        | moves_with_gap
            a b c | start-first | replicas = 2                       | serving     | serves_elsewhere
            a b   | start-first | replicas = 2                       | may_be_down | may_move_with_gap
            a b c | start-first | mode = "global"                    | serving     | serves_elsewhere
            a b c | none        | constraints = ["node.hostname==b"] | down        | waits_for_node
            a     | all         | replicas = 2                       | down        | waits_for_node
            """)
    void an_upgrade_follows_the_placement_and_the_extra_tasks(
            String hosts, String surge, String settings, String availability, String reason) throws IOException {
        deploy("[\"" + hosts.replace(" ", "\", \"") + "\"]", surge, settings);

        assertOutlook(outlook("-var=engine=28.5"), availability, reason);
        if (availability.equals("serving")) {
            assertThat(fewestTasksDuring("apply", "next.plan")).isPositive();
        }
    }

    @Test
    void every_view_says_that_a_service_is_down_while_its_volume_is_out_of_service() throws IOException {
        deploy(THREE_HOSTS, "start-first", ON_VOLUME);

        JsonNode outlook = outlook("-var=engine=28.5");

        assertOutlook(outlook, "down", "waits_for_volume");
        assertThat(outlook.at("/interrupted_on/0").asString()).isEqualTo("host.n[\"a\"]");
        for (String view : List.of("-no-color", "-full", "-markdown", "-html")) {
            assertThat(unwrappedOutput(0, "show", view, "next.plan"))
                    .containsSubsequence("WILL BE DOWN", "app, while a is out of service", "its volume is there");
        }
        assertThat(fewestTasksDuring("apply", "next.plan")).isZero();
    }

    @Test
    void a_service_whose_volume_leaves_a_replaced_host_is_down_only_for_the_moves() throws IOException {
        deploy(THREE_HOSTS, "start-first", ON_VOLUME);
        edit("each.key == \"a\" ?", "each.key == \"a\" || each.key == \"b\" ?");
        succeed("apply", "-auto-approve");

        JsonNode outlook = outlook("-replace=host.n[\"a\"]");

        assertThat(outlook.path("reasons")).hasToString("[\"paused\"]");
        assertThat(unwrappedOutput(0, "show", "next.plan"))
                .contains("WILL BE DOWN: app (while skep works on its volume)");
    }

    @Test
    void a_drain_does_not_wait_for_a_service_that_needs_the_one_that_is_down() throws IOException {
        deploy(THREE_HOSTS, "none", ON_VOLUME);
        write("web.hcl", "service \"web\" {\n image = \"web:1\"\n replicas = 3\n}");
        succeed("apply", "-auto-approve");
        swarm().staysUnhealthy("web:1");

        assertThat(unwrappedOutput(0, "drain", "-force", "a"))
                .contains(
                        "Will keep serving, unless it needs what is down: web",
                        "service app is down while a is drained");
    }

    @Test
    void an_outage_is_told_although_the_same_plan_has_a_harmless_release() throws IOException {
        deploy(THREE_HOSTS, "none", START_FIRST);

        assertThat(output(0, "plan", "-var=engine=28.5", "-var=tag=2"))
                .contains("WILL BE DOWN")
                .doesNotContain("keep serving");
    }

    @Test
    void a_command_counts_on_the_extra_tasks_that_its_flag_asks_for() throws IOException {
        deploy(THREE_HOSTS, "start-first", "mode = \"replicated\"");
        String host = hostOfTask();

        assertThat(output(0, "drain", "-surge=all", host)).contains("Will keep serving: app");
        succeed("activate", host);
        assertThat(output(0, "drain", hostOfTask())).contains("WILL BE DOWN: app");
    }

    @Test
    void scaling_to_zero_is_an_outage_and_scaling_down_is_none() throws IOException {
        deploy(THREE_HOSTS, "start-first", "replicas = 2");

        edit("replicas = 2", "replicas = 1");
        assertOutlook(outlook(), "serving", "scaled_down");
        edit("replicas = 1", "replicas = 0");
        assertOutlook(outlook(), "down", "scaled_to_zero");
    }

    private void deploy(String hosts, String surge, String settings) throws IOException {
        writeTopology("""
            variable "engine" { default = "27.5" }
            variable "tag" { default = "1" }
            host "n" {
              for_each = toset(%s)
              name     = each.key
              driver "simulated" {}
              engine { version = var.engine }
              swarm { role = each.key == "a" ? "manager" : "worker" }
            }
            swarm {
              upgrade { surge = "%s" }
            }
            volume "data" { host = host.n["a"] }
            service "app" {
              image = "app:${var.tag}"
              %s
            }
            """.formatted(hosts, surge, settings.replace(";", "\n")));
        succeed("apply", "-auto-approve");
    }

    private JsonNode outlook(String... flags) {
        succeed(Stream.concat(Stream.of("plan", "-out=next.plan"), Stream.of(flags))
                .toArray(String[]::new));
        return JsonMapper.shared()
                .readTree(output(0, "show", "-json", "next.plan"))
                .at("/impact/services/0");
    }

    private static void assertOutlook(JsonNode outlook, String availability, String reason) {
        assertThat(List.of(
                        outlook.path("availability").asString(),
                        outlook.at("/reasons/0").asString()))
                .containsExactly(availability, reason);
    }

    private String hostOfTask() {
        return JsonMapper.shared()
                .readTree(skep.run("ps", "-json", "app").out().lines().toList().getLast())
                .at("/tasks/0/node")
                .asString();
    }

    private long fewestTasksDuring(String... command) {
        isWatching = true;
        succeed(command);
        return fewestTasks.get();
    }

    private long runningTasks() {
        return swarm().objects("tasks").stream()
                .map(SwarmTask::new)
                .filter(SwarmTask::runsAsDesired)
                .count();
    }
}
