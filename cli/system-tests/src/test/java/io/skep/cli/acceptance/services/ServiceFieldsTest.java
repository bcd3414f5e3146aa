package io.skep.cli.acceptance.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Tests a service with nearly every field on the oldest supported engine, as well as jobs and every outcome of a rollout. */
@Tag("slow")
@Tag("services")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ServiceFieldsTest {

    private static final String TOPOLOGY = """
            skep {
              name = "fields"
            }

            archive "web" {
              file  = "images/web.tar"
              build = ["sh", "../images/make-image.sh", "images/web.tar", "web:1", "busybox-static"]
            }

            host "one" {
              driver "lab" { system = "debian:bookworm"  with_engine = true }
              engine { preload = [archive.web.file] }
              swarm {
                role   = "manager"
                labels = { zone = "a" }
              }
            }

            swarm {}

            network "back" {}

            """;

    private static final String FULL_SERVICE = """
            service "full" {
              image             = "web:1"
              args              = ["sleep", "100000"]
              user              = "1000"
              groups            = ["2000"]
              workdir           = "/tmp"
              hostname          = "inside"
              hosts             = ["db:10.9.8.7"]
              stop_signal       = "SIGINT"
              stop_grace_period = "1s"
              tty               = true
              init              = false
              read_only         = true
              cap_add           = ["CAP_NET_ADMIN"]
              cap_drop          = ["CAP_CHOWN"]
              ulimits           = { nofile = "1024:2048" }
              spread            = ["node.labels.zone"]
              max_per_node      = 4
              platforms         = ["linux/amd64"]
              endpoint_mode     = "dnsrr"

              network {
                source  = network.back
                aliases = ["store"]
              }

              dns {
                servers = ["10.1.2.3"]
                search  = ["example.org"]
              }

              mount {
                type   = "tmpfs"
                target = "/cache"
                tmpfs {
                  size = "1m"
                  mode = "1777"
                }
              }

              mount {
                type   = "bind"
                source = "/etc"
                target = "/host"
                read_only = true
                bind { propagation = "rprivate" }
              }

              mount {
                source = "data"
                target = "/data"
                volume {
                  no_copy = true
                  labels  = { kind = "test" }
                }
              }

              resources {
                limits {
                  memory = "32m"
                  pids   = 20
                }
                reservations { memory = "8m" }
              }
            }
            """;

    private static final String MINIMAL_SERVICE = """
            service "full" {
              image         = "web:1"
              args          = ["sleep", "100000"]
              endpoint_mode = "dnsrr"
              stop_grace_period = "1s"
              networks      = [network.back]
            }
            """;

    @TempDir
    private static Path root;

    private Example example;

    @BeforeAll
    void writeTopology() throws IOException, InterruptedException {
        example = Example.fromText(TOPOLOGY, "fields", root);
    }

    @AfterAll
    void removeHosts() throws InterruptedException {
        example.lab().removeAll();
    }

    @Test
    @Order(1)
    void every_field_takes_effect_in_the_container_and_the_next_plan_is_empty() throws Exception {
        example.append(FULL_SERVICE);
        example.skep().succeed("apply", "-auto-approve");

        // Read the open file limit of the container's first process, because runc may raise it for other processes
        // (opencontainers/runc#4195).
        assertThat(
                        execInTask(
                                "id -u; id -G; pwd; hostname; grep -c 'db' /etc/hosts; set -- $(grep files /proc/1/limits); echo $4;"
                                        + " grep -c example.org /etc/resolv.conf; stat -c %a /cache; touch /x 2>/dev/null || echo read-only"))
                .isEqualTo("1000\\n0 2000\\n/tmp\\ninside\\n1\\n1024\\n1\\n1777\\nread-only\\n".replace("\\n", "\n"));
        assertThat(planExitCode()).isZero();
    }

    @Test
    @Order(2)
    void removed_fields_revert_to_their_defaults() throws Exception {
        example.edit(FULL_SERVICE, MINIMAL_SERVICE);
        example.skep().succeed("apply", "-auto-approve");

        assertThat(execInTask("id -u; pwd; grep -c db /etc/hosts; touch /x && echo writable"))
                .isEqualTo("0\n/\n0\nwritable\n");
        assertThat(planExitCode()).isZero();
    }

    @Test
    @Order(3)
    void waits_for_a_job_and_reruns_it_when_it_changes() throws Exception {
        example.append("""
                service "job" {
                  image          = "web:1"
                  args           = ["sh", "-c", "sleep 1; echo done"]
                  mode           = "replicated-job"
                  replicas       = 3
                  max_concurrent = 2
                }
                """);
        example.skep().succeed("apply", "-auto-approve");
        assertThat(example.lab().services("one")).containsEntry("job", "0/2 (3/3 completed)");
        assertThat(planExitCode()).isZero();

        example.edit("sleep 1; echo done", "sleep 1; echo again");
        example.skep().succeed("apply", "-auto-approve");
        assertThat(planExitCode()).isZero();
    }

    @Test
    @Order(4)
    void a_failed_job_exits_with_code_12() throws Exception {
        example.edit("sleep 1; echo again", "exit 3");
        Result failed = example.skep().run("apply", "-auto-approve");

        assertThat(failed.text()).contains("Job job did not finish", "non-zero exit (3)");
        assertThat(failed.exitCode()).isEqualTo(12);
    }

    @Test
    @Order(5)
    void unschedulable_tasks_exit_with_code_11() throws Exception {
        example.edit("exit 3", "echo well");
        example.edit(
                "stop_grace_period = \"1s\"", "stop_grace_period = \"1s\"\nconstraints = [\"node.labels.zone==b\"]");
        Result failed = example.skep().run("apply", "-auto-approve", "-accept=no-suitable-node");

        assertThat(failed.text()).contains("Service full did not converge because no node can run its tasks");
        assertThat(failed.exitCode()).isEqualTo(11);
    }

    @Test
    @Order(6)
    void a_paused_update_exits_with_code_9() throws Exception {
        example.edit("\nconstraints = [\"node.labels.zone==b\"]", "");
        example.skep().succeed("apply", "-auto-approve");
        example.edit(
                "args          = [\"sleep\", \"100000\"]",
                "args          = [\"false\"]\nupdate { failure_action = \"pause\" }");
        Result failed = example.skep().run("apply", "-auto-approve");

        assertThat(failed.text()).contains("the update ended in state paused");
        assertThat(failed.exitCode()).isEqualTo(9);
    }

    @Test
    @Order(7)
    void a_rolled_back_update_exits_with_code_10() throws Exception {
        example.edit(
                "args          = [\"false\"]\nupdate { failure_action = \"pause\" }",
                "args          = [\"sleep\", \"100000\"]");
        example.skep().succeed("apply", "-auto-approve");
        example.edit(
                "args          = [\"sleep\", \"100000\"]",
                "args          = [\"false\"]\nupdate { failure_action = \"rollback\" }");
        Result failed = example.skep().run("apply", "-auto-approve");

        assertThat(failed.text()).contains("the update ended in state rollback_completed");
        assertThat(failed.exitCode()).isEqualTo(10);
    }

    @Test
    @Order(8)
    void rejects_a_field_that_the_engine_is_too_old_for_before_sending_anything() throws Exception {
        example.edit("args          = [\"false\"]", "args          = [\"sleep\", \"100000\"]\noom_score_adj = 100");
        Result refused = example.skep().run("apply", "-auto-approve");

        assertThat(refused.text())
                .contains("service.full: oom_score_adj requires Engine API 1.46, but this engine supports only 1.41");
        assertThat(refused.exitCode()).isEqualTo(6);
    }

    private int planExitCode() throws InterruptedException {
        return example.skep().run("plan", "-detailed-exitcode").exitCode();
    }

    /** Runs a shell command line in the service's running task and returns its output. */
    private String execInTask(String line) throws InterruptedException {
        String task =
                "$(docker ps -q --filter label=com.docker.swarm.service.name=full --filter status=running | head -1)";
        return String.join("\n", example.lab().exec("one", "sh", "-c", "docker exec " + task + " sh -c '" + line + "'"))
                + "\n";
    }
}
