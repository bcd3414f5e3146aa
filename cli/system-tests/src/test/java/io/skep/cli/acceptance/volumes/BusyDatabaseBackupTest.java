package io.skep.cli.acceptance.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.Skep;
import io.skep.plans.testing.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backs up Debian's PostgreSQL with the default block, under pgbench and with a checkpoint every three seconds. */
@Tag("slow")
@Tag("volumes")
class BusyDatabaseBackupTest {

    /** One failed health check would end the task. */
    private static final String TOPOLOGY = """
            skep { name = "busy-database" }
            variable "password" { sensitive = true }
            archive "pg" {
              file  = "images/pg.tar"
              build = ["sh", "-c", <<-END
                server=$(apt-cache depends postgresql | grep -o 'postgresql-[0-9][0-9]*' | head -n 1)
                WITHOUT='llvm|libz3' sh ../images/make-image.sh images/pg.tar shop:1 $server,postgresql-client-$${server#*-},busybox-static,tzdata
              END
              ]
            }
            host "a" {
              driver "lab" { with_engine = true }
              engine { preload = [archive.pg.file] }
              swarm { role = "manager" }
            }
            volume "db" {
              host = host.a
              backup {
                repository = "/var/backups/db"
                password   = var.password
              }
            }
            service "db" {
              image         = "shop:1"
              resolve_image = "never"
              user          = "65534"
              stop_signal   = "SIGINT"
              args = ["sh", "-c", <<-END
                export PATH=$PATH:$(echo /usr/lib/postgresql/*/bin) PGDATA=/tmp/pg
                [ -e $PGDATA ] || initdb --no-locale -A trust -U postgres
                exec postgres -k /tmp -c jit=off
              END
              ]
              health {
                command      = ["CMD-SHELL", "/usr/lib/postgresql/*/bin/pg_isready -h /tmp -U postgres -t 25"]
                interval     = "1s"
                retries      = 1
                start_period = "5m"
              }
              mount {
                source = volume.db.name
                target = "/tmp"
              }
            }
            """;

    private static final String CLIENT =
            "export PATH=$PATH:$(echo /usr/lib/postgresql/*/bin) PGHOST=/tmp PGUSER=postgres PGDATA=/tmp/pg\n";

    /** Each of pgbench's transactions adds one amount to all four tables. */
    private static final String RECOVER = CLIENT + """
            rm /tmp/pg/postmaster.pid /tmp/.s.PGSQL.*
            pg_ctl --wait --timeout 600 --log /tmp/log -o '-k /tmp -c jit=off' start > /dev/null || { cat /tmp/log; exit 1; }
            psql -At -c 'select sum(abalance) from pgbench_accounts' -c 'select sum(tbalance) from pgbench_tellers' \\
                -c 'select sum(bbalance) from pgbench_branches' -c 'select sum(delta) from pgbench_history'
            """;

    private static final String TASKS = "docker ps -aq --filter label=com.docker.swarm.service.name=db";
    private static final String PAUSED = "docker ps -q --filter status=paused";

    private static Example example;
    private static Skep skep;
    private static String task;

    @BeforeAll
    static void startDatabase(@TempDir Path root) throws Exception {
        example = Example.fromText(TOPOLOGY, "busy-database", root);
        skep = example.skep(Map.of("SKEP_VAR_password", "correct horse"));
        skep.succeed("apply", "-auto-approve");
        task = shell(TASKS).getFirst();
        example.lab().exec("a", "docker", "exec", task, "sh", "-ec", CLIENT + "pgbench -iq -s 5");
        example.lab().exec("a", "docker", "exec", "-d", task, "sh", "-c", CLIENT + """
                while sleep 3; do psql -c checkpoint; done &
                pgbench -c 4 -R 100 -T 7200""");
    }

    @AfterEach
    void requireFirstTask() throws InterruptedException {
        shell("rm -f /usr/local/bin/df /usr/local/bin/rsync");
        assertThat(shell(TASKS)).containsExactly(task);
        assertThat(shell("docker top " + task)).anyMatch(process -> process.contains("pgbench -c"));
    }

    @AfterAll
    static void remove() throws InterruptedException {
        example.lab().removeAll();
    }

    @Test
    void the_totals_agree_in_each_of_ten_restores() throws Exception {
        for (int round = 0; round < 10; round++) {
            assertThat(backUpAndRestore()).contains("paused db.").doesNotContain("without a copy");
        }
    }

    @Test
    void the_totals_agree_if_the_disk_has_no_room_for_a_copy() throws Exception {
        stub("df", "echo; echo disk 4000000 3600000 400000");

        assertThat(backUpAndRestore()).contains("has no room", "paused db.");
    }

    @Test
    void a_backup_that_is_killed_during_the_pause_leaves_no_task_paused() throws Exception {
        stub("rsync", "[ -z \"$(" + PAUSED + ")\" ] || { touch /run/held; sleep 600; }; exec /usr/bin/rsync \"$@\"");
        shell("systemd-run --quiet --unit held sh /etc/skep/timers/volume-db.backup now");
        Await.that("the task is paused")
                .within(Duration.ofMinutes(10))
                .until(() -> shell("ls /run"), files -> files.contains("held"));

        // Without the timer, only the guard is left to unpause the task.
        shell("systemctl stop skep-volume-db.backup.timer; systemctl kill --signal KILL held");
        Await.that("the task runs").until(() -> shell(PAUSED), List::isEmpty);

        shell("systemctl start skep-volume-db.backup.timer; sh /etc/skep/timers/volume-db.backup");
        Await.that("the copy is gone")
                .until(() -> shell("ls /var/lib/docker/volumes/db"), files -> !files.contains("moment"));
    }

    /** Prints the pause for the manual's figures, and returns the backup's output. */
    private static String backUpAndRestore() throws Exception {
        String output = skep.succeed("volume", "backup", "db");
        System.out.println(
                output.lines().filter(line -> line.contains("paused db.")).toList() + " at a load of "
                        + Files.readString(Path.of("/proc/loadavg")).strip());
        skep.succeed("volume", "restore", "db", "-to=check", "-auto-approve", "-skip-preflight");
        List<String> totals = example.lab()
                .exec("a", "docker", "run", "--rm", "-u", "65534", "-v", "check:/tmp", "shop:1", "sh", "-ec", RECOVER);
        shell("docker volume rm check");
        assertThat(totals).hasSize(4).containsOnly(totals.getFirst());
        return output;
    }

    private static void stub(String program, String script) throws InterruptedException {
        example.lab()
                .exec(
                        "a",
                        "sh",
                        "-ec",
                        "printf '#!/bin/sh\\n%s\\n' \"$1\" > \"$0\"; chmod +x \"$0\"",
                        "/usr/local/bin/" + program,
                        script);
    }

    private static List<String> shell(String script) throws InterruptedException {
        return example.lab().exec("a", "sh", "-ec", script);
    }
}
