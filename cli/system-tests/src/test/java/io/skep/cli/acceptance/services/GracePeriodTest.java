package io.skep.cli.acceptance.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.Skep;
import io.skep.plans.testing.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Guarantee 27 on real engines. Each task needs 25 seconds after its signal, and an engine that shuts down gives it ten. */
@Tag("slow")
@Tag("services")
class GracePeriodTest {
    private static final String NAME = "grace";

    private static final String COMMON = """
            skep { name = "grace" }
            archive "tool" {
              file  = "images/tool.tar"
              build = ["sh", "../images/make-image.sh", "images/tool.tar", "tool:1", "busybox-static"]
            }
            host "boss" {
              driver "lab" { with_engine = true }
              engine {
                preload = [archive.tool.file]
                options = { mtu = 1450 }
              }
              swarm { role = "manager" }
            }
            locals {
              work = <<-END
                trap 'trap "" USR1; echo asked >>/log/$0; sleep 25; echo finished >>/log/$0; exit 0' USR1
                while :; do sleep 1 & wait; done
              END
            }
            """;

    private static final String WORKER = """
            host "hand" {
              driver "lab" { with_engine = true }
              engine { preload = [archive.tool.file] }
              swarm { role = "worker" }
            }
            """;

    private final Lab lab = new Lab(NAME);

    @AfterEach
    void removeHosts() throws InterruptedException {
        lab.removeAll();
    }

    @Test
    void tasks_finish_before_the_only_node_restarts_and_run_again_afterward(@TempDir Path root)
            throws IOException, InterruptedException {
        Example example =
                Example.fromText(COMMON + service("queue", "restart { condition = \"on-failure\" }"), NAME, root);
        Skep skep = example.skep();
        skep.succeed("apply", "-auto-approve");

        example.edit("mtu = 1450", "mtu = 1400");
        String output = skep.succeed("apply", "-auto-approve");

        assertThat(log("boss", "queue")).containsExactly("asked", "finished");
        assertThat(output)
                .contains("Services whose tasks skep waits for")
                .containsPattern("queue\\.1 on boss \\(\\d+s of 1m left\\)");

        skep.succeed("restart", "boss", "-auto-approve");

        assertThat(log("boss", "queue")).containsExactly("asked", "finished", "asked", "finished");
        lab.awaitReplicas("boss", "queue", "1/1");
        skep.succeed("plan", "-detailed-exitcode");
    }

    @Test
    void tasks_finish_before_a_drained_node_reboots_even_if_stopped_by_hand(@TempDir Path root)
            throws IOException, InterruptedException {
        Example example = Example.fromText(
                COMMON + WORKER + service("agent", "mode = \"global\"\nconstraints = [\"node.role == worker\"]"),
                NAME,
                root);
        Skep skep = example.skep();
        skep.succeed("apply", "-auto-approve");
        // A drain leaves a job running.
        lab.exec("boss", "sh", "-c", """
                docker service create --detach --no-resolve-image --name job --mode replicated-job \
                  --constraint node.role==worker --stop-grace-period 1m --stop-signal SIGUSR1 \
                  --mount type=bind,source=/var/log,target=/log tool:1 \
                  sh -c "trap 'echo asked >>/log/job; sleep 25; echo finished >>/log/job; exit 0' USR1; sleep 3000 & wait"
                """);
        Await.that("the job runs")
                .until(() -> lab.exec("hand", "docker", "ps", "-qf", "name=job"), ids -> !ids.isEmpty());

        String output = skep.succeed("restart", "hand", "-auto-approve");

        assertThat(log("hand", "agent")).containsExactly("asked", "finished");
        assertThat(log("hand", "job")).containsExactly("asked", "finished");
        assertThat(output).contains("to stop: agent on hand (");

        // A new leader deletes the tasks of a removed service, so only the node still knows of this one.
        lab.awaitReplicas("boss", "agent", "1/1");
        lab.exec("boss", "sh", "-c", "docker service rm agent job && sleep 3 && systemctl restart docker");
        Await.that("the worker is back")
                .until(() -> lab.exec("boss", "sh", "-c", "docker node ls | grep -c Ready || :"), List.of("2")::equals);
        skep.succeed("restart", "hand", "-auto-approve");

        assertThat(log("hand", "agent")).containsExactly("asked", "finished", "asked", "finished");
    }

    private static String service(String name, String settings) {
        return """
                service "%1$s" {
                  image             = "tool:1"
                  command           = ["sh", "-c", local.work, "%1$s"]
                  stop_signal       = "SIGUSR1"
                  stop_grace_period = "1m"
                  mount { type = "bind"  source = "/var/log"  target = "/log" }
                  %2$s
                }
                """.formatted(name, settings);
    }

    private List<String> log(String host, String service) throws InterruptedException {
        return lab.exec(host, "cat", "/var/log/" + service);
    }
}
