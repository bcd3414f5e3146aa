package io.skep.cli.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.SimulatedSkep.Left;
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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the command line with the simulated driver. All of skep's modules are real; only the machines are simulated.
 */
class SimulatedCommandsTest {

    private static final String WHOLE = """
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

    @TempDir
    private Path directory;

    private SimulatedSkep here = new SimulatedSkep(Path.of(""), new FakePace());

    @BeforeEach
    void directory() {
        here = new SimulatedSkep(directory, new FakePace());
    }

    private void write(String text) throws IOException {
        Files.writeString(directory.resolve("main.hcl"), text);
    }

    @Test
    void creates_bare_hosts_that_another_process_finds() throws IOException {
        write("host \"h\" {\n  count = 50\n  driver \"simulated\" {}\n}\n");

        assertThat(here.type("apply", "-auto-approve").exit()).isZero();

        assertThat(here.type("plan").out()).contains("No changes.");
        assertThat(here.type("destroy", "-auto-approve").exit()).isZero();
        assertThat(here.type("plan").out()).contains("Plan: 50 to add");
    }

    @Test
    void updates_engines_of_an_autolocked_swarm_and_unlocks_the_managers() throws IOException {
        write(WHOLE.replace("task_history_limit = 5", "autolock = true"));
        assertThat(here.type("apply", "-auto-approve").exit()).isZero();
        write(WHOLE.replace("task_history_limit = 5", "autolock = true")
                .replace("size = \"small\" }", "size = \"tiny\" }"));

        Left plan = here.type("plan");
        Left applied = here.type("apply", "-auto-approve");

        assertThat(plan.out()).contains("node.manager[\"alpha\"] will be updated in place");
        assertThat(applied.exit()).as(applied.out() + applied.err()).isZero();
        assertThat(applied.out()).contains("Unlock bravo").doesNotContain("SWMKEY");
        assertThat(here.type("plan").out()).contains("No changes.");
    }

    @Test
    void creates_a_cluster_that_the_next_process_finds_and_destroys() throws IOException {
        write(WHOLE);

        Left made = here.type("apply", "-auto-approve");

        assertThat(made.err()).isEmpty();
        assertThat(made.out()).contains("Apply complete").doesNotContain("ssh -F");
        Left again = here.type("plan", "-detailed-exitcode");
        assertThat(again.out()).contains("No changes.");
        assertThat(again.exit()).isZero();
        Left gone = here.type("destroy", "-auto-approve");
        assertThat(gone.err()).isEmpty();
        assertThat(gone.exit()).isZero();
    }

    private static final String WITH_FILES = """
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
        write(WITH_FILES);
        assertThat(here.type("apply", "-auto-approve", "-var=password=one").err())
                .isEmpty();
        assertThat(here.type("plan", "-var=password=one").out()).contains("No changes.");

        Left plan = here.type("plan", "-var=password=two");
        assertThat(plan.out())
                .contains("secret.db must be replaced", "service.web will be updated in place")
                .contains("Plan: 1 to add, 1 to change, 1 to destroy.")
                .doesNotContain("two\"");
        Left moved = here.type("apply", "-auto-approve", "-var=password=two");

        assertThat(moved.err()).isEmpty();
        assertThat(moved.out())
                .containsSubsequence(
                        "Create secret db: done",
                        "Update service web: done",
                        "Wait for service web to converge: done",
                        "Remove secret db (deposed): done");
        assertThat(here.type("plan", "-var=password=two").out()).contains("No changes.");
        assertThat(here.type("destroy", "-auto-approve", "-var=password=two").err())
                .isEmpty();
    }

    @Test
    void rejects_a_secret_that_would_appear_in_the_plan_in_plain_text() throws IOException {
        write("secret \"db\" { value = \"hunter2\" }\n");

        Left left = here.type("validate");

        assertThat(left.exit()).isEqualTo(1);
        assertThat(left.err()).contains("main.hcl line 1", "secret.db would appear in plain text in every plan and state");
    }

    @Test
    void upgrades_the_whole_cluster() throws IOException {
        write(WHOLE);
        here.type("apply", "-auto-approve");

        write(WHOLE.replace("28.5", "29.0").replace("replicas = 3", "replicas = 5"));
        Left upgraded = here.type("apply", "-auto-approve");

        assertThat(upgraded.err()).isEmpty();
        assertThat(upgraded.out()).contains("Apply complete", "11 changed");
        assertThat(here.type("plan").out()).contains("No changes.");
    }

    @Test
    void creates_no_simulation_files_when_nothing_is_simulated() throws IOException {
        write("output \"x\" { value = 1 }\n");

        here.type("apply", "-auto-approve");

        assertThat(directory.resolve(".skep/simulated")).doesNotExist();
    }

    @Test
    void ignores_a_simulation_record_truncated_by_a_killed_process() throws IOException {
        write("host \"h\" {\n  count = 2\n  driver \"simulated\" {}\n}\n");
        here.type("apply", "-auto-approve");
        Path context = directory.resolve(".skep/simulated/world");
        String kept = Files.readString(context);
        Files.writeString(context, kept.substring(0, kept.length() - 5));

        assertThat(here.type("plan").out()).contains("Plan: 1 to add");
        here.type("apply", "-auto-approve");

        assertThat(here.type("plan").out()).contains("No changes.");
    }

    @Test
    void the_state_lock_rejects_a_concurrent_apply_without_affecting_the_first() throws IOException {
        write(WHOLE);
        List<Left> second = new ArrayList<>();
        AtomicBoolean asked = new AtomicBoolean();
        Pace busy = new Pace() {
            private final FakePace time = new FakePace();

            @Override
            public Instant now() {
                return time.now();
            }

            // Starts a second apply while the first waits for its hosts to boot.
            @Override
            public void pause(Duration duration) throws InterruptedException {
                if (!asked.getAndSet(true)) {
                    second.add(here.type("apply", "-auto-approve"));
                }
                time.pause(duration);
            }
        };

        Left first = new SimulatedSkep(directory, busy).type("apply", "-auto-approve");

        assertThat(second).singleElement().satisfies(left -> {
            assertThat(left.exit()).isEqualTo(4);
            assertThat(left.err()).contains("lock");
        });
        assertThat(first.exit()).isZero();
        assertThat(new SimulatedSkep(directory, busy).type("plan").out()).contains("No changes.");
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
        write(faulty);
        String met = "";
        Left left = here.type("apply", "-auto-approve");
        for (int tries = 0; tries < 300 && left.exit() != 0; tries++) {
            met += left.out() + left.err();
            left = here.type("apply", "-auto-approve");
        }
        assertThat(left.exit()).as(left.out() + left.err()).isZero();
        assertThat(met + left.out()).contains("a simulated fault");
    }
}
