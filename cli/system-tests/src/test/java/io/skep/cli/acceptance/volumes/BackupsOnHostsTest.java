package io.skep.cli.acceptance.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.Skep;
import io.skep.plans.testing.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests backups that stop their services, and {@code skep volume}, with a real engine and restic. */
@Tag("slow")
@Tag("services")
class BackupsOnHostsTest {

    /** Each task notes what it found at its start. The engine mounts a volume differently with {@code no_copy}. */
    private static final String TOPOLOGY = """
            skep { name = "backups" }
            archive "tool" {
              file  = "images/tool.tar"
              build = ["sh", "../images/make-image.sh", "images/tool.tar", "tool:1", "busybox-static"]
            }
            variable "password" { sensitive = true }
            variable "schedule" { default = "0 0 29 2 *" }
            host "a" {
              driver "lab" { system = "debian:trixie"  engine_suite = "sid"  with_engine = true }
              engine { preload = [archive.tool.file] }
              swarm { role = "manager" }
            }
            volume "db" {
              host = host.a
              backup {
                repository = "/var/backups/db"
                password   = var.password
                schedule   = var.schedule
                keep       = { last = 2 }
                command    = ["sh", "-c", "echo dumped > /data/dump"]
                service    = "db-true"
                stop       = true
                drill {
                  command = ["sh", "-c", "df -k /dev/shm | grep -w 131072 && ! ip address | grep eth && grep -x one /data/rows && rm /data/rows"]
                }
              }
            }
            service "db" {
              for_each = toset(["true", "false"])
              image    = "tool:1"
              command  = ["sh", "-c", "echo found $(cat /data/rows) >> /srv/starts; trap exit TERM; sleep 9999 & wait"]
              mount {
                source = volume.db.name
                target = "/data"
                volume { no_copy = each.key == "true" }
              }
              mount {
                type   = "tmpfs"
                target = "/dev/shm"
                tmpfs { size = "128m" }
              }
              mount {
                type   = "bind"
                source = "/srv"
                target = "/srv"
              }
            }
            """;

    private static final String PASSWORD = "-var=password=correct horse";
    private static final String DATA = "/var/lib/docker/volumes/db/_data";
    private static final String TASKS = "docker ps -q --filter label=com.docker.swarm.task";

    @Test
    void a_volume_is_backed_up_and_restored_and_no_task_starts_without_its_data(@TempDir Path root) throws Exception {
        Example example = Example.fromText(TOPOLOGY, "backups", root);
        Skep skep = example.skep();
        Lab lab = example.lab();
        try {
            skep.succeed("apply", "-auto-approve", PASSWORD);
            assertThat(shell(lab, "stat -c %a /var/lib/skep/timers/volume-db.backup/environment"))
                    .containsExactly("600");
            shell(lab, "echo one > " + DATA + "/rows; rm /srv/starts");
            skep.succeed("volume", "backup", "db", PASSWORD);
            assertThat(shell(lab, TASKS))
                    .as("the tasks when the backup has ended")
                    .hasSize(2);
            assertThat(skep.run("status", PASSWORD).text())
                    .doesNotContain("Service db-")
                    .containsPattern("db +a +active .* ago +none yet\n");

            refusesRestoreWithoutSpace(skep, lab);
            provesItself(skep, lab);
            survivesPowerLoss(skep, lab);

            shell(lab, "echo two > " + DATA + "/rows");
            skep.succeed("volume", "restore", "db", "-to=drill", "-auto-approve", PASSWORD);
            assertThat(shell(lab, "cd /var/lib/docker/volumes; cat drill/_data/rows drill/_data/dump db/_data/rows"))
                    .containsExactly("one", "dumped", "two");
            assertThat(skep.run("volume", "restore", "db", PASSWORD).text())
                    .contains("WILL BE DOWN", "db-false, db-true (while skep works on its volume", "-auto-approve");
            skep.succeed("volume", "restore", "volume.db", "-auto-approve", PASSWORD);
            assertThat(shell(lab, "cat " + DATA + "/rows /var/lib/docker/volumes/db.old-*/_data/rows"))
                    .containsExactly("one", "two");
            assertThat(skep.run("volume", "list", PASSWORD).text()).contains("db.old-");
            assertThat(shell(lab, "sort -u /srv/starts")).containsExactly("found one");

            shell(lab, "sh /etc/skep/timers/volume-db.backup now");
            List<String> snapshots = skep.run("volume", "snapshots", "db", PASSWORD)
                    .text()
                    .lines()
                    .filter(line -> line.matches("[0-9a-f]{8} .* scheduled +good"))
                    .toList();
            assertThat(snapshots).hasSize(2);
            awaitServices(lab);
            assertThat(skep.run("apply", "-auto-approve", "-var=password=mistaken")
                            .text())
                    .contains("wrong password");
            skep.succeed("apply", "-auto-approve", PASSWORD);
            skep.succeed("plan", "-detailed-exitcode", PASSWORD);

            long series = series(lab);
            shell(lab, "rm " + DATA + "/../skep-copy " + DATA + "/rows");
            assertThat(skep.run("status", PASSWORD).text()).contains("Volume db is lost");
            assertThat(skep.run("volume", "backup", "db", PASSWORD).text()).contains("no complete copy");
            skep.succeed(
                    "volume",
                    "restore",
                    "db",
                    "-snapshot=" + snapshots.getFirst().split(" ", 2)[0],
                    "-auto-approve",
                    PASSWORD);
            assertThat(shell(lab, "cat " + DATA + "/rows")).containsExactly("one");
            assertThat(series % 1000).isZero();
            assertThat(series(lab)).isEqualTo(series + 1);

            skep.succeed("state", "rm", "backup.db");
            assertThat(skep.succeed("apply", "-auto-approve", "-var=schedule=* * * * *", PASSWORD))
                    .contains("snapshots of an earlier volume db", "skep volume snapshots db");
            Await.that("the timer has cleared the failure")
                    .within(Duration.ofMinutes(3))
                    .until(
                            () -> shell(lab, "ls /var/lib/skep/timers/volume-db.backup"),
                            files -> !files.contains("failure"));
        } finally {
            lab.removeAll();
        }
    }

    private static void refusesRestoreWithoutSpace(Skep skep, Lab lab) throws Exception {
        shell(
                lab,
                "printf '%s\\n' '#!/bin/sh' 'echo; echo disk 9 9 0' > /usr/local/bin/df; chmod +x /usr/local/bin/df");
        assertThat(skep.run("volume", "restore", "db", "-auto-approve", PASSWORD)
                        .text())
                .contains("has 0 B free. Nothing was downloaded");
        shell(lab, "rm /usr/local/bin/df");
    }

    /** Leaves the volume as it was, and a good snapshot of it as the newest. */
    private static void provesItself(Skep skep, Lab lab) throws Exception {
        skep.succeed("volume", "drill", "db", PASSWORD);
        assertThat(shell(lab, "cat " + DATA + "/rows; docker volume ls -q")).containsExactly("one", "db");

        assertThat(shell(lab, """
                printf '%s\\n' '#!/bin/sh' '/usr/bin/restic "$@" || exit' '[ "$2" != --verify ] || docker volume prune -af' > /usr/local/bin/restic
                chmod +x /usr/local/bin/restic
                sh /etc/skep/timers/volume-db.backup-drill now 2>&1 | tail -n 1
                rm /usr/local/bin/restic"""))
                .containsExactly("the volume db.backup-drill was removed during the drill, as by a prune");

        shell(lab, "echo damaged > " + DATA + "/rows");
        skep.succeed("volume", "backup", "db", PASSWORD);
        shell(lab, "echo one > " + DATA + "/rows");
        assertThat(skep.run("volume", "drill", "db", PASSWORD).text()).contains("the check exited with 1");
        assertThat(skep.run("volume", "snapshots", "db", PASSWORD).text()).containsPattern("good\n.* failed-drill\n");
        assertThat(skep.run("status", PASSWORD).text()).contains("The last drill of volume db failed");

        shell(lab, """
                find /var/backups/db/data -type f > /tmp/packs
                head -c 300000 /dev/urandom > %s/noise
                sh /etc/skep/timers/volume-db.backup now
                rm %<s/noise
                find /var/backups/db/data -type f -size +200k | grep -vxFf /tmp/packs > /tmp/damaged
                cp -p "$(cat /tmp/damaged)" /tmp/sound
                dd if=/dev/zero of="$(cat /tmp/damaged)" bs=1k seek=100 count=1 conv=notrunc""".formatted(DATA));
        assertThat(skep.run("volume", "drill", "db", PASSWORD).text()).contains("the repository is damaged");
        assertThat(skep.run("volume", "snapshots", "db", PASSWORD).text())
                .containsPattern("failed-drill\n.* failed-drill\n");
        shell(lab, "cp -p /tmp/sound $(cat /tmp/damaged)");
        shell(lab, "sh /etc/skep/timers/volume-db.backup now; sh /etc/skep/timers/volume-db.backup-drill now");
        assertThat(shell(lab, "docker volume ls -q")).containsExactly("db");
        awaitServices(lab);
        shell(lab, "rm /srv/starts");
    }

    /** Kills a backup while the data is aside, and restarts the engine as a reboot would. Its restic keeps reading, so it is not stuck. */
    private static void survivesPowerLoss(Skep skep, Lab lab) throws Exception {
        shell(lab, """
                printf '%s\\n' '#!/bin/sh' '[ $1 != backup ] || { hostname > /srv/held; while cat /bin/sh > /dev/null; do sleep 1; done; }' > /usr/local/bin/restic
                chmod +x /usr/local/bin/restic
                systemd-run --quiet --unit held sh /etc/skep/timers/volume-db.backup now""");
        Await.that("the backup holds the data").until(() -> shell(lab, "ls /srv"), files -> files.contains("held"));
        assertThat(skep.run("apply", "-replace=backup.db", "-auto-approve", PASSWORD)
                        .text())
                .contains("volume-db.backup is running");
        assertThat(shell(lab, "cat /srv/held"))
                .as("the name in restic's locks")
                .singleElement()
                .asString()
                .startsWith("skep-");
        shell(lab, "systemctl restart docker");
        for (String service : List.of("db-true", "db-false")) {
            Await.that(service + " has tried to start")
                    .until(
                            () -> String.join("", shell(lab, "docker service ps --no-trunc " + service + " 2>&1 || :")),
                            tasks -> tasks.contains("_data"));
        }
        assertThat(shell(lab, TASKS)).isEmpty();
        assertThat(shell(lab, """
                docker service scale -d db-true=0 db-false=0 > /dev/null
                until [ -z "$(docker ps -aq --filter volume=db)" ]; do docker container prune -f > /dev/null; sleep 1; done
                docker volume prune -af > /dev/null
                docker service scale -d db-true=1 db-false=1 > /dev/null
                cat /var/lib/docker/volumes/db/stopped/_data/rows"""))
                .as("the data after a prune without a keeper")
                .containsExactly("one");
        assertThat(skep.run("status", PASSWORD).text()).contains("(one is running)");

        shell(lab, "systemctl kill --signal KILL held; rm /usr/local/bin/restic");

        awaitServices(lab);
        assertThat(skep.run("status", PASSWORD).text()).contains("failed: it was interrupted");
        assertThat(skep.succeed("apply", "-auto-approve", PASSWORD)).contains("\"missing\" -> \"running\"");
    }

    private static long series(Lab lab) throws InterruptedException {
        return Long.parseLong(shell(lab, "readlink " + DATA + "/../skep-series").getFirst());
    }

    private static void awaitServices(Lab lab) throws Exception {
        Await.that("both services run")
                .within(Duration.ofMinutes(3))
                .until(() -> shell(lab, TASKS), tasks -> tasks.size() == 2);
    }

    private static List<String> shell(Lab lab, String script) throws InterruptedException {
        return lab.exec("a", "sh", "-ec", script);
    }
}
