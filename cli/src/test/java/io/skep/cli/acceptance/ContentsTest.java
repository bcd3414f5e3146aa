package io.skep.cli.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.LocalCommand.Finished;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests on a real engine that secrets and configs are delivered to tasks, replaced while the tasks run, and removed.
 */
@Tag("slow")
@Tag("services")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ContentsTest {

    private static final String TOPOLOGY = """
            skep {
              name = "contents"
            }

            variable "password" {
              type      = string
              sensitive = true
            }

            archive "web" {
              file  = "images/web.tar"
              build = ["sh", "../images/make-image.sh", "images/web.tar", "web:1", "busybox-static"]
            }

            host "one" {
              driver "lab" { with_engine = true }
              engine { preload = [archive.web.file] }
              swarm { role = "manager" }
            }

            swarm {}

            secret "db" { value = var.password }

            config "page" { value = "hello" }

            service "web" {
              image    = "web:1"
              args     = ["sleep", "100000"]
              replicas = 3

              secret {
                source = secret.db
                mode   = "0400"
              }

              config {
                source = config.page
                target = "/www/index.html"
              }

              stop_grace_period = "1s"

              update { order = "start-first" }
            }
            """;

    @TempDir
    private static Path root;

    private Example example;

    @BeforeAll
    void writeTopology() throws IOException, InterruptedException {
        example = Example.written(TOPOLOGY, "contents", root);
    }

    @AfterAll
    void removeHosts() throws InterruptedException {
        example.lab().removeAll();
    }

    @Test
    @Order(1)
    void delivers_secrets_and_configs_to_tasks_without_writing_the_secret_to_a_local_file() throws Exception {
        with("canary-one").must("apply", "-auto-approve");

        assertThat(inEveryTask("cat /run/secrets/db /www/index.html; stat -c %a /run/secrets/db"))
                .containsOnly("canary-onehello400");
        assertThat(with("canary-one").run("plan", "-detailed-exitcode").exit()).isZero();
        assertThat(new Secrets(List.of("canary-one")).filesBelow(example.directory()))
                .isEmpty();
    }

    @Test
    @Order(2)
    void replaces_a_secret_without_failing_a_task_and_removes_the_old_one() throws Exception {
        Finished plan = with("canary-two").run("plan");
        assertThat(plan.text()).contains("secret.db must be replaced", "service.web will be updated in place");

        with("canary-two").must("apply", "-auto-approve");

        assertThat(onceTheOldTasksHaveStopped("cat /run/secrets/db")).hasSize(3).containsOnly("canary-two");
        assertThat(example.lab().on("one", "docker", "secret", "ls", "-q")).hasSize(1);
        assertThat(example.lab().on("one", "docker", "service", "ps", "--format", "{{.CurrentState}}", "web"))
                .noneMatch(state -> state.startsWith("Failed") || state.startsWith("Rejected"));
        assertThat(with("canary-two").run("plan", "-detailed-exitcode").exit()).isZero();
        assertThat(new Secrets(List.of("canary-two")).filesBelow(example.directory()))
                .isEmpty();
    }

    @Test
    @Order(3)
    void removes_a_config_after_the_service_stops_using_it() throws Exception {
        example.edit("config \"page\" { value = \"hello\" }\n", "");
        example.edit("""
                  config {
                    source = config.page
                    target = "/www/index.html"
                  }
                """, "");

        with("canary-two").must("apply", "-auto-approve");

        assertThat(example.lab().on("one", "docker", "config", "ls", "-q")).isEmpty();
        assertThat(with("canary-two").run("plan", "-detailed-exitcode").exit()).isZero();
    }

    @Test
    @Order(4)
    void destroy_leaves_nothing() throws Exception {
        with("canary-two").must("destroy", "-auto-approve");

        assertThat(example.lab().hosts()).isEmpty();
        assertThat(example.lab().networks()).isEmpty();
    }

    private Skep with(String password) {
        return example.skep(Map.of("SKEP_VAR_password", password));
    }

    /**
     * Runs the command line in every task once the old tasks have stopped. The swarm starts the new tasks first and
     * does not wait for the old ones to stop.
     */
    private List<String> onceTheOldTasksHaveStopped(String line) throws InterruptedException {
        List<String> lines = inEveryTask(line);
        for (int second = 0; second < 60 && lines.size() > 3; second++) {
            Thread.sleep(1000);
            lines = inEveryTask(line);
        }
        return lines;
    }

    /** Runs a shell command line in each running task of the service, and returns one line of output per task. */
    private List<String> inEveryTask(String line) throws InterruptedException {
        return example.lab()
                .on(
                        "one",
                        "sh",
                        "-c",
                        "for task in $(docker ps -q --filter label=com.docker.swarm.service.name=web); do"
                                + " docker exec $task sh -c '" + line + "' | tr -d '\\n'; echo; done");
    }
}
