package io.skep.cli.acceptance.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.Skep;
import io.skep.plans.testing.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests scheduled jobs and pruning on real hosts, with both image stores. */
@Tag("slow")
@Tag("services")
class TimersOnHostsTest {

    private static final String TOPOLOGY = """
            skep { name = "timers" }
            archive "tool" {
              file  = "images/tool.tar"
              build = ["sh", "../images/make-image.sh", "images/tool.tar", "tool:1", "busybox-static"]
            }
            engine "all" {
              preload = [archive.tool.file]
              prune {
                unused_for = "1s"
                schedule   = "0 0 29 2 *"
                keep       = ["mine"]
              }
            }
            host "old" {
              for_each = toset(["a", "b"])
              driver "lab" { system = "debian:trixie"  with_engine = true }
              engine { profile = engine.all }
              swarm { role = "manager" }
            }
            host "c" {
              driver "lab" { system = "debian:trixie"  engine_suite = "sid"  with_engine = true }
              engine {
                profile = engine.all
                %s
              }
              swarm { role = "manager" } # c
            }
            service "tick" {
              image     = "tool:1"
              mode      = "replicated-job"
              schedule  = "* * * * *"
              time_zone = "Europe/Berlin"
              command   = ["sh", "-c", "echo \\"it's $GREETING\\"; sleep 5"]
              env       = { GREETING = "Grüße \\\\ %%s" }
            }
            service "check" {
              image    = "tool:1"
              mode     = "global-job"
              schedule = "0 0 29 2 *"
              command  = ["test", "-e", "/srv/ready"]
              mount {
                type   = "bind"
                source = "/srv"
                target = "/srv"
              }
            }
            """.formatted(Lab.CONTAINERD_STORE);

    private static final List<String> HOSTS = List.of("a", "b", "c");

    @Test
    void jobs_run_and_engines_are_pruned_without_skep(@TempDir Path root) throws Exception {
        Example example = Example.fromText(TOPOLOGY, "timers", root);
        try {
            example.skep().succeed("apply", "-auto-approve");
            globalJobFailsAndRecovers(example.skep(), example.lab());
            jobRunsOnceForEachTime(example.skep(), example.lab());
            demotedManagerLosesItsTimers(example);
            pruningKeepsWhatIsNeeded(example.lab());
        } finally {
            example.lab().removeAll();
        }
    }

    private static void globalJobFailsAndRecovers(Skep skep, Lab lab) throws InterruptedException {
        assertThat(shell(lab, "a", "docker service ps -q check")).isEmpty();
        assertThat(shell(lab, "c", "sh /etc/skep/timers/job-check now || echo \"exit code $?\""))
                .contains("check: failed task: non-zero exit (1)", "exit code 1");
        assertThat(skep.run("status").text()).contains("Service check failed its last scheduled run");
        skep.succeed("plan", "-detailed-exitcode");

        for (String host : HOSTS) {
            shell(lab, host, "touch /srv/ready");
        }
        assertThat(shell(lab, "a", "sh /etc/skep/timers/job-check now")).contains("check: complete");
    }

    private static void jobRunsOnceForEachTime(Skep skep, Lab lab) throws Exception {
        String leader = lab.nodes("a").entrySet().stream()
                .filter(node -> node.getValue().contains("Leader"))
                .findFirst()
                .orElseThrow()
                .getKey();
        String survivor = leader.equals("a") ? "b" : "a";
        awaitRun(lab, survivor);
        // The lock keeps the timer from sending a request while the engine stops, which would start it through its
        // socket.
        shell(lab, leader, "flock /run/skep-timers/job-tick/lock systemctl stop docker.service");
        awaitRun(lab, survivor);
        assertThat(shell(lab, leader, "systemctl is-active docker.service || :"))
                .containsExactly("inactive");
        shell(lab, leader, "systemctl start docker.service");

        assertThat(shell(
                        lab,
                        survivor,
                        "docker inspect --format '{{.CreatedAt}}' $(docker service ps -q tick) | cut -c 1-16"))
                .hasSizeGreaterThan(1)
                .doesNotHaveDuplicates();
        Await.that("the leader is back")
                .until(
                        () -> lab.nodes(survivor),
                        nodes -> nodes.values().stream().allMatch(node -> node.startsWith("Ready")));
        assertThat(skep.succeed("logs", "tick")).contains("it's Grüße \\ %s");
        skep.succeed("plan", "-detailed-exitcode");
    }

    /** Waits until a run that starts from now on has completed. */
    private static void awaitRun(Lab lab, String manager) throws Exception {
        long now = Instant.now().getEpochSecond();
        Thread.sleep(Duration.ofSeconds(60 - now % 60));
        Await.that("tick has run after " + now)
                .until(
                        () -> String.join(
                                "",
                                shell(
                                        lab,
                                        manager,
                                        "docker service inspect --format '{{index .Spec.Labels \"io.skep.schedule.result\"}}' tick")),
                        result -> result.endsWith(" complete") && Long.parseLong(result.split(" ", 2)[0]) > now);
    }

    private static void demotedManagerLosesItsTimers(Example example) throws InterruptedException {
        shell(example.lab(), "a", "systemctl disable --now skep-prune.timer");
        example.edit("\"manager\" } # c", "\"worker\" }");
        example.edit("* * * * *", "0 0 29 2 *");
        assertThat(example.skep().succeed("apply", "-auto-approve")).contains("\"inactive\"");
        assertThat(shell(
                        example.lab(),
                        "c",
                        "ls /etc/skep/timers; systemctl list-units --all --plain --no-legend 'skep-job*'"))
                .containsExactly("prune");
        example.skep().succeed("plan", "-detailed-exitcode");
    }

    /** The first pass removes the stopped containers, so only the swarm or the worker's record can name the image for a rollback. */
    private static void pruningKeepsWhatIsNeeded(Lab lab) throws InterruptedException {
        for (String host : List.of("a", "c")) {
            shell(lab, host, """
                    for name in app:1 app:2 app:3 junk:1 mine:1 localhost:0/shop/web:1; do
                      docker commit --change "LABEL name=$name" $(docker create tool:1 true) $name
                    done
                    docker run --name stopped --volume /data junk:1 true
                    docker tag junk:1 junk:2
                    """);
        }
        shell(lab, "a", """
                docker service create -q --name app --no-resolve-image --constraint node.hostname==c --stop-signal KILL \\
                  --update-monitor 1s app:1 sleep 3000
                for release in 2 3; do docker service update -q --no-resolve-image --image app:$release app; done
                """);
        for (String host : List.of("a", "c")) {
            shell(
                    lab,
                    host,
                    "sh /etc/skep/timers/prune now; sleep 2; sh /etc/skep/timers/prune now; sleep 2; sh /etc/skep/timers/prune now");
            assertThat(shell(lab, host, "docker image ls --format '{{.Repository}}:{{.Tag}}'"))
                    .as(host)
                    .containsExactlyInAnyOrder("tool:1", "app:2", "app:3", "mine:1", "localhost:0/shop/web:1");
            assertThat(shell(lab, host, "docker ps -aq --filter status=exited --filter status=created"))
                    .isEmpty();
            assertThat(shell(lab, host, "docker volume ls -q")).hasSize(1);
        }
    }

    private static List<String> shell(Lab lab, String host, String script) throws InterruptedException {
        return lab.exec(host, "sh", "-ec", script);
    }
}
