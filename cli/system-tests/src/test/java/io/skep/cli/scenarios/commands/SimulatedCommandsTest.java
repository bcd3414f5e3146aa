package io.skep.cli.scenarios.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.CommandFixture;
import io.skep.cli.simulated.SimulatedSkep;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.plans.apply.Pace;
import io.skep.plans.fake.FakePace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the command line with the simulated driver. All of skep's modules are real; only the machines are simulated.
 */
@Tag("long")
class SimulatedCommandsTest extends CommandFixture {

    private static final String FULL_CLUSTER = """
            skep { name = "shop" }
            engine "small" {
              version = "28.5"
              labels  = { size = "small" }
            }
            host "manager" {
              for_each = toset(["alpha", "bravo", "charlie"])
              driver "simulated" {}
              engine { profile = engine.small }
              swarm  { role = "manager" }
            }
            host "worker" {
              count = 2
              driver "simulated" { boot = "10s" }
              engine { profile = engine.small }
              swarm  {
                role   = "worker"
                labels = { size = "large" }
              }
            }
            swarm { task_history_limit = 5 }
            network "front" { driver = "overlay" }
            service "web" {
              image    = "nginx:1.27"
              replicas = 3
              networks = [network.front]
              port {
                target    = 80
                published = 8080
              }
            }
            service "every" {
              image = "alpine"
              mode  = "global"
            }
            """;

    @Test
    void creates_bare_hosts_that_another_process_finds() throws IOException {
        writeTopology("host \"h\" {\n  count = 50\n  driver \"simulated\" {}\n}\n");

        succeed("apply", "-auto-approve");

        assertThat(skep.run("plan").out()).contains("No changes.");
        succeed("destroy", "-auto-approve");
        assertThat(skep.run("plan").out()).contains("Plan: 50 to add");
    }

    @Test
    void updates_engines_of_an_autolocked_swarm_and_unlocks_the_managers() throws IOException {
        writeTopology(FULL_CLUSTER.replace("task_history_limit = 5", "autolock = true"));
        succeed("apply", "-auto-approve");
        writeTopology(FULL_CLUSTER
                .replace("task_history_limit = 5", "autolock = true")
                .replace("size = \"small\" }", "size = \"tiny\" }"));

        RunResult plan = skep.run("plan");
        RunResult applied = skep.run("apply", "-auto-approve");

        assertThat(plan.out()).contains("5 engines will be updated in place: engine.manager[\"alpha\", ");
        assertThat(applied.exit()).as(applied.out() + applied.err()).isZero();
        assertThat(applied.out()).contains("Unlock bravo").doesNotContain("SWMKEY");
        assertThat(skep.run("plan").out()).contains("No changes.");
    }

    @Test
    void creates_a_cluster_that_the_next_process_finds_and_destroys() throws IOException {
        writeTopology(FULL_CLUSTER);

        RunResult created = skep.run("apply", "-auto-approve");

        assertThat(created.err()).isEmpty();
        assertThat(created.out()).contains("Apply complete").doesNotContain("ssh -F");
        RunResult nextPlan = skep.run("plan", "-detailed-exitcode");
        assertThat(nextPlan.out()).contains("No changes.");
        assertThat(nextPlan.exit()).isZero();
        RunResult destroyed = skep.run("destroy", "-auto-approve");
        assertThat(destroyed.err()).isEmpty();
        assertThat(destroyed.exit()).isZero();
    }

    private static final String WITH_SECRET_AND_CONFIG = """
            variable "password" {
              type      = string
              sensitive = true
            }
            secret "db" { value = var.password }
            config "page" { value = "hello" }
            host "m" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            service "web" {
              image = "nginx:1"
              secret {
                source = secret.db
                mode   = "0400"
              }
              config {
                source = config.page
                target = "/usr/share/nginx/html/index.html"
              }
            }
            """;

    @Test
    void replaces_a_secret_that_a_service_uses_and_removes_the_old_one() throws IOException {
        writeTopology(WITH_SECRET_AND_CONFIG);
        assertThat(skep.run("apply", "-auto-approve", "-var=password=one").err())
                .isEmpty();
        assertThat(skep.run("plan", "-var=password=one").out()).contains("No changes.");

        RunResult plan = skep.run("plan", "-var=password=two");
        assertThat(plan.out())
                .contains("secret.db must be replaced", "service.web will be updated in place")
                .contains("Plan: 1 to add, 1 to change, 1 to destroy.")
                .doesNotContain("two\"");
        RunResult rotation = skep.run("apply", "-auto-approve", "-var=password=two");

        assertThat(rotation.err()).isEmpty();
        assertThat(rotation.out())
                .containsSubsequence(
                        "Create secret db: done",
                        "Update service web: done",
                        "Wait for service web to converge: done",
                        "Remove secret db (deposed): done");
        assertThat(skep.run("plan", "-var=password=two").out()).contains("No changes.");
        assertThat(skep.run("destroy", "-auto-approve", "-var=password=two").err())
                .isEmpty();
    }

    @Test
    void rejects_a_secret_that_would_appear_in_the_plan_in_plain_text() throws IOException {
        writeTopology("secret \"db\" { value = \"hunter2\" }\n");

        RunResult result = expect(1, "validate");
        assertThat(result.err())
                .contains("main.hcl line 1", "secret.db would appear in plain text in every plan and state");
    }

    @Test
    void upgrades_the_whole_cluster() throws IOException {
        writeTopology(FULL_CLUSTER);
        skep.run("apply", "-auto-approve");

        writeTopology(FULL_CLUSTER.replace("28.5", "29.0").replace("replicas = 3", "replicas = 5"));
        RunResult upgraded = skep.run("apply", "-auto-approve");

        assertThat(upgraded.err()).isEmpty();
        assertThat(upgraded.out()).contains("Apply complete", "6 changed");
        assertThat(skep.run("plan").out()).contains("No changes.");
    }

    @Test
    void creates_no_simulation_files_when_nothing_is_simulated() throws IOException {
        writeTopology("output \"x\" { value = 1 }\n");

        skep.run("apply", "-auto-approve");

        assertThat(directory.resolve(".skep/simulated")).doesNotExist();
    }

    @Test
    void ignores_a_simulation_record_truncated_by_a_killed_process() throws IOException {
        writeTopology("host \"h\" {\n  count = 2\n  driver \"simulated\" {}\n}\n");
        skep.run("apply", "-auto-approve");
        Path simulationFile = directory.resolve(".skep/simulated/world");
        String content = Files.readString(simulationFile);
        Files.writeString(simulationFile, content.substring(0, content.length() - 5));

        assertThat(skep.run("plan").out()).contains("Plan: 1 to add");
        skep.run("apply", "-auto-approve");

        assertThat(skep.run("plan").out()).contains("No changes.");
    }

    @Test
    void the_state_lock_rejects_a_concurrent_apply_without_affecting_the_first() throws IOException {
        writeTopology(FULL_CLUSTER);
        List<RunResult> second = new ArrayList<>();
        AtomicBoolean secondApplyStarted = new AtomicBoolean();
        Pace interruptingPace = new Pace() {
            private final FakePace time = new FakePace();

            @Override
            public Instant now() {
                return time.now();
            }

            // Starts a second apply while the first waits for its hosts to boot.
            @Override
            public void pause(Duration duration) throws InterruptedException {
                if (!secondApplyStarted.getAndSet(true)) {
                    second.add(skep.run("apply", "-auto-approve"));
                }
                time.pause(duration);
            }
        };

        // In one JVM, the simulated driver uses the fleet of the run that started last. With one step at a time, the
        // first run does nothing while the second is open.
        RunResult first =
                new SimulatedSkep(directory, interruptingPace).run("apply", "-auto-approve", "-parallelism=1");

        assertThat(second).singleElement().satisfies(result -> {
            assertThat(result.exit()).isEqualTo(4);
            assertThat(result.err()).contains("lock");
        });
        assertThat(first.exit()).as(first.out() + first.err()).isZero();
        assertThat(new SimulatedSkep(directory, interruptingPace).run("plan").out())
                .contains("No changes.");
    }

    @Test
    void repeated_applies_recover_from_faults_set_in_the_driver_block() throws IOException {
        String faulty = """
                host "h" {
                  count = 3
                  driver "simulated" { faults = { seed = 3, lose = 0.02, fail = 0.3 } }
                  engine { version = "28.5" }
                }
                """;
        writeTopology(faulty);
        String earlierOutput = "";
        RunResult result = skep.run("apply", "-auto-approve");
        for (int attempts = 0; attempts < 300 && result.exit() != 0; attempts++) {
            earlierOutput += result.out() + result.err();
            result = skep.run("apply", "-auto-approve");
        }
        assertThat(result.exit()).as(result.out() + result.err()).isZero();
        assertThat(earlierOutput + result.out()).contains("a simulated fault");
    }
}
