package io.skep.cli.acceptance.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.BackupStorage;
import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.LocalCommand;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.LocalCommand.RunningProcess;
import io.skep.cli.acceptance.harness.Skep;
import io.skep.plans.testing.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Takes Debian's PostgreSQL on a declared volume through moves, faults and the loss of its host, while a client writes. */
@Tag("slow")
@Tag("volumes")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DatabaseOnVolumeTest {

    private static final String NETWORK = "10.213.42.";
    private static final List<String> HOSTS = List.of("alpha", "bravo", "charlie");
    private static final String DATA = "/var/lib/docker/volumes/db/_data";
    private static final String S3_KEY = "staple-4711";
    private static final Map<String, String> SECRETS =
            Map.of("SKEP_VAR_password", "correct 'horse' battery", "SKEP_VAR_s3_key", S3_KEY);

    private static final String TOPOLOGY = """
            skep { name = "database" }
            variable "password" { sensitive = true }
            variable "s3_key"   { sensitive = true }
            archive "pg" {
              file  = "images/pg.tar"
              build = ["sh", "-c", <<-END
                server=$(apt-cache depends postgresql | grep -o 'postgresql-[0-9][0-9]*' | head -n 1)
                WITHOUT='llvm|libz3' sh ../images/make-image.sh images/pg.tar pg:1 $server,busybox-static,tzdata
              END
              ]
            }
            host "m" {
              for_each = { alpha = 11, bravo = 12, charlie = 13 }
              driver "lab" {
                with_engine = true
                subnet      = "10.213.42.0/24"
                address     = "10.213.42.${each.value}"
                disk        = "1000m"
              }
              engine { preload = [archive.pg.file] }
              swarm { role = "manager" }
            }
            volume "db" {
              host = host.m["alpha"]
              # backup
            }
            service "db" {
              image         = "pg:1"
              resolve_image = "never"
              user          = "65534"
              stop_signal   = "SIGINT"
              endpoint_mode = "dnsrr"
              args = ["sh", "-c", <<-END
                export PATH=$PATH:$(echo /usr/lib/postgresql/*/bin) PGDATA=/tmp/pg
                [ -e $PGDATA ] || { initdb --no-locale -A trust && echo 'host all all all trust' >> $PGDATA/pg_hba.conf; }
                exec postgres -h '*' -k /tmp -c jit=off
              END
              ]
              mount {
                source = volume.db.name
                target = "/tmp"
              }
              port {
                target    = 5432
                published = 5432
                mode      = "host"
              }
            }
            """;

    private static final String BACKUP = """
            backup {
              repository  = "s3:http://10.213.42.1:18333/backups/db"
              password    = var.password
              environment = { AWS_ACCESS_KEY_ID = "id", AWS_SECRET_ACCESS_KEY = var.s3_key }
              schedule    = "0 3 1 1 *"
              keep        = { daily = 7, weekly = 4 }
              stop        = true
            }
            """;

    /** Perl has no function for extended attributes, so these are the numbers of the system calls on x86-64 and arm64. */
    private static final String XATTR = "perl -MConfig -e '($n, $v, $f) = (\"user.colour\", \"%s\", \"file\");"
            + " syscall(($Config{archname} =~ /x86/ ? 188 : 5) + %d, $f, $n, $v, 4, 0) >= 0 or die $!; print $v'";

    private static final String DESCRIBE_FILES =
            "cd " + DATA + "/odd && find . -printf '%p %y %U:%G %m %n %s %T@ %l\\n' | sort"
                    + " && cat file && [ $(du -k sparse | cut -f 1) -lt 1024 ] && " + XATTR.formatted("....", 3);

    @TempDir
    private static Path root;

    private static Example example;
    private static Skep skep;
    private static Lab lab;
    private static RowWriter writer;
    private static List<String> files;
    private static String holder = "alpha";

    @BeforeAll
    static void create() throws Exception {
        example = Example.fromText(TOPOLOGY, "database", root);
        skep = example.skep(SECRETS);
        lab = example.lab();
        lab.removeAll();
        writer = new RowWriter(
                HOSTS.stream().map(DatabaseOnVolumeTest::addressOf).toList());
        apply(0);
        shell(
                "alpha",
                "mkdir " + DATA + "/odd && cd " + DATA
                        + "/odd && echo text > file && chown 4711:815 file && chmod 4750 file && ln file hard"
                        + " && ln -s /etc/shadow soft && mkfifo pipe && truncate -s 200M sparse && touch -- '-a b*' && "
                        + XATTR.formatted("blue", 0));
        files = shell("alpha", DESCRIBE_FILES);
        assertThat(files).contains("blue");
        assertIntactOn("alpha");
    }

    @AfterAll
    static void remove() throws InterruptedException {
        if (writer != null) {
            writer.stop();
        }
        lab.removeAll();
    }

    @Test
    @Order(1)
    void a_disk_that_fills_during_the_pause_returns_the_service_to_its_host() throws Exception {
        // The receiver is started for a probe and three passes before the service stops.
        shell("bravo", """
                cat > /usr/local/bin/rsync <<'END'
                #!/bin/sh
                echo >> /run/passes
                [ $(wc -l < /run/passes) -ne 5 ] || cat /dev/zero > /var/lib/docker/filler 2> /dev/null
                exec /usr/bin/rsync "$@"
                END
                chmod +x /usr/local/bin/rsync
                """);
        example.edit("1000m", "1001m");

        assertThat(apply(6))
                .contains("No space left on device", "Free space on bravo")
                .doesNotContain("Drain alpha");

        assertIntactOn("alpha");
        shell("bravo", "rm /usr/local/bin/rsync; cat /dev/zero >> /var/lib/docker/filler || true");
        assertThat(apply(2, "plan", "-detailed-exitcode")).contains("alpha -> charlie -> alpha");
        shell("bravo", "rm /var/lib/docker/filler");
    }

    @Test
    @Order(2)
    void all_hosts_are_replaced_in_one_apply() throws Exception {
        List<String> before = machines();

        assertThat(apply(0))
                .contains("volume.db: alpha -> bravo -> alpha", "WILL BE DOWN: db (while skep works on its volume)")
                .doesNotContain("passes through this machine");

        assertThat(machines()).hasSize(3).doesNotContainAnyElementsOf(before);
        assertIntactOn("alpha");
        skep.succeed("plan", "-detailed-exitcode");
    }

    @Test
    @Order(3)
    void the_data_passes_through_skep_if_the_hosts_cannot_connect_and_a_service_that_fails_returns() throws Exception {
        shell("alpha", "mkdir /srv/only-here && chmod -x /usr/bin/ssh");
        String mount =
                "  mount { type = \"bind\"  source = \"/srv/only-here\"  target = \"/srv\"  read_only = true }\n";
        example.edit("  port {", mount + "  port {");
        apply(0);
        example.edit("m[\"alpha\"]", "m[\"bravo\"]");

        assertThat(apply(10)).contains("passes through this machine", "the data and the service are back on alpha");
        assertIntactOn("alpha");

        example.edit(mount, "");
        shell("bravo", "mkdir /srv/only-here");
        assertThat(apply(0)).contains("alpha keeps its old copy");
        holder = "bravo";
        assertIntactOn(holder);
        assertThat(shell("alpha", "cat /var/lib/docker/volumes/db.old-*/_data/odd/file"))
                .containsExactly("text");
        assertThat(shell("bravo", "cat /root/.ssh/authorized_keys")).noneMatch(line -> line.contains("skep-volume"));
    }

    @Test
    @Order(4)
    void all_hosts_are_replaced_by_applies_that_are_killed_at_every_step() throws Exception {
        List<String> before = machines();
        example.edit("\"100", "\"110");
        Set<String> killedAt = new HashSet<>();

        while (killAtNewStep(killedAt)) {
            assertThat(killedAt).hasSizeLessThan(120);
            // A plan rightly refuses a host that does not answer, and the last apply may have just created one.
            Await.that("every running host listens for SSH").untilAsserted(DatabaseOnVolumeTest::assertHostsHaveBooted);
        }

        assertThat(killedAt)
                .anyMatch(point -> point.contains("stopping db"))
                .anyMatch(point -> point.contains("Drain " + holder));
        assertThat(machines()).hasSize(3).doesNotContainAnyElementsOf(before);
        assertIntactOn(holder);
        skep.succeed("plan", "-detailed-exitcode");
    }

    private static void assertHostsHaveBooted() throws InterruptedException {
        for (String machine : machines()) {
            assertThat(lab.docker("exec", machine, "cat", "/proc/net/tcp"))
                    .as("the sockets of %s", machine)
                    .anyMatch(socket -> socket.contains(":0016 00000000:0000 0A"));
        }
    }

    /** Returns false if the apply completed, because it reached no point at which it has not been killed yet. */
    private static boolean killAtNewStep(Set<String> killedAt) throws InterruptedException {
        RunningProcess apply = skep.start("apply", "-auto-approve", "-json");
        JsonMapper json = JsonMapper.builder().build();
        while (!apply.process().waitFor(Duration.ofMillis(200))) {
            List<String> points = apply.text()
                    .lines()
                    .filter(line -> line.contains("\"apply_progress\"") && line.endsWith("}"))
                    .map(json::readTree)
                    .map(event -> event.at("/hook/step").asString()
                            + event.path("@message")
                                    .asString()
                                    .replaceAll(".*(copying|stopping db|db.1 on \\w+ running).*|.*", " $1"))
                    .toList();
            if (killedAt.addAll(points)) {
                System.out.println("killing the apply at: " + points.getLast());
                apply.process().destroyForcibly().waitFor();
                return true;
            }
        }
        assertThat(apply.await().exitCode()).as(apply.text()).isZero();
        return false;
    }

    @Test
    @Order(5)
    void one_apply_restores_the_database_after_its_host_is_deleted() throws Exception {
        Process server = BackupStorage.start(root, NETWORK + "1", S3_KEY);
        try {
            example.edit("# backup", BACKUP);
            String output = apply(0);
            Set<Long> backedUp = writer.awaitWrites();
            output += apply(0, "volume", "backup", "db");
            assertIntactOn(holder);
            output += apply(0, "volume", "restore", "db", "-to", "drill", "-auto-approve");
            assertThat(shell(holder, DESCRIBE_FILES.replace("/db/", "/drill/"))).isEqualTo(files);
            output += apply(0, "status");

            lab.docker("rm", "--force", "--volumes", lab.topology() + "-" + holder);
            String plan = apply(0, "plan", "-out=next.plan");
            assertThat(plan).containsPattern("This plan restores snapshot \\w{8} of \\S+ which is \\d+ minutes? old");
            output += plan + apply(0, "apply", "next.plan");

            writer.awaitWrites();
            assertThat(RowWriter.rowsAt(addressOf(holder))).containsAll(backedUp);
            assertThat(shell(holder, DESCRIBE_FILES)).isEqualTo(files);
            skep.succeed("plan", "-detailed-exitcode");
            for (String secret : SECRETS.values()) {
                assertThat(output).doesNotContain(secret);
                assertThat(new LocalCommand(example.directory(), "grep", "-rlF", secret, ".")
                                .run()
                                .text())
                        .isEmpty();
            }
        } finally {
            server.destroyForcibly().waitFor();
        }
    }

    private static void assertIntactOn(String host) throws Exception {
        Set<Long> acknowledged = writer.awaitWrites();
        assertThat(RowWriter.rowsAt(addressOf(host))).containsAll(acknowledged);
        assertThat(shell(host, DESCRIBE_FILES)).isEqualTo(files);
        System.out.println(host + " has all " + acknowledged.size() + " acknowledged rows");
    }

    private static String apply(int exitCode, String... arguments) throws IOException, InterruptedException {
        Result result = skep.start(arguments.length == 0 ? new String[] {"apply", "-auto-approve"} : arguments)
                .follow(Duration.ofMinutes(40));
        assertThat(result.exitCode()).as(result.text()).isEqualTo(exitCode);
        return result.text().replaceAll("\\s+", " ");
    }

    private static List<String> machines() throws InterruptedException {
        return lab.docker("ps", "--quiet", "--filter", "label=io.skep.topology=" + lab.topology());
    }

    private static List<String> shell(String host, String script) throws InterruptedException {
        return lab.exec(host, "sh", "-c", script);
    }

    private static String addressOf(String host) {
        return NETWORK + (11 + HOSTS.indexOf(host));
    }
}
