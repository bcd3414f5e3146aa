package io.skep.cli.acceptance.random;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.BackupStorage;
import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.Skep;
import io.skep.plans.testing.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks guarantee 23 on a real host. Each round is every {@link Mistake} in a seeded order. The client writes a row before each, and
 * after the way back that the guides give, the service must have every row.
 *
 * <p>{@code -Dskep.seed=S} and {@code -Dskep.rounds=N} choose the run, and {@code -Dskep.events=A,B} replays mistakes.
 */
@Tag("slow")
@Tag("volumes")
class RandomMistakesTest {

    private enum Mistake {
        BLOCK_REMOVED,
        LABEL_RENAMED,
        VOLUME_REPLACED,
        WRONG_SNAPSHOT_RESTORED,
        BACKED_UP_AFTER_A_DELETE,
        DESTROYED_AND_RENAMED
    }

    private static final String HOST = """
            skep { name = "random-mistakes" }
            variable "password" { sensitive = true }
            archive "tool" {
              file  = "images/tool.tar"
              build = ["sh", "../images/make-image.sh", "images/tool.tar", "tool:1", "busybox-static"]
            }
            host "a" {
              driver "lab" {
                system       = "debian:trixie"
                engine_suite = "sid"
                with_engine  = true
                subnet       = "10.213.43.0/24"
              }
              engine { preload = [archive.tool.file] }
              swarm { role = "manager" }
            }
            """;

    private static final String LEDGER = """
            volume "db" {
              host = host.a
              backup {
                repository  = "s3:http://10.213.43.1:18333/backups/db"
                password    = var.password
                environment = { AWS_ACCESS_KEY_ID = "id", AWS_SECRET_ACCESS_KEY = var.password }
                schedule    = "0 0 29 2 *"
                keep        = { daily = 7 }
                stop        = true
              }
            }
            service "ledger" {
              image             = "tool:1"
              resolve_image     = "never"
              command           = ["sh", "-c", "touch /data/rows; trap exit TERM; sleep 9999 & wait"]
              stop_grace_period = "1s"
              mount {
                source = volume.db.name
                target = "/data"
              }
            }
            """;

    private static final String PASSWORD = "hunter-2";
    private static final String SCHEDULED_BACKUP = "sh /etc/skep/timers/volume-db.backup now";
    private static final String TASK = "docker exec $(docker ps -qf name=ledger.1) sh -ec ";
    private static final Pattern OLD_COPY = Pattern.compile("db\\.old-\\d{8}-\\d{6}");

    private final List<String> written = new ArrayList<>();
    private String host = HOST;
    private Example example;
    private Skep skep;
    private Lab lab;

    @TempDir
    private Path root;

    @BeforeEach
    void writeTopology() throws Exception {
        example = Example.fromText(HOST, "random-mistakes", root);
        skep = example.skep(Map.of("SKEP_VAR_password", PASSWORD));
        lab = example.lab();
        host = example.text();
    }

    @Test
    void the_documented_way_back_returns_every_row() throws Exception {
        List<Mistake> made = new ArrayList<>();
        Optional<Process> storage = Optional.empty();
        try {
            apply("");
            storage = Optional.of(BackupStorage.start(root, "10.213.43.1", PASSWORD));
            apply(LEDGER);
            writeRow();
            shell(SCHEDULED_BACKUP);
            for (Mistake mistake : mistakes()) {
                made.add(mistake);
                writeRow();
                makeAndUndo(mistake);
                assertThat(inTask("cat /data/rows")).as("the service's rows").isEqualTo(written);
            }
            skep.succeed("plan", "-detailed-exitcode");
        } catch (AssertionError failure) {
            throw new AssertionError("Failed after the mistakes " + made, failure);
        } finally {
            storage.ifPresent(Process::destroyForcibly);
            lab.removeAll();
        }
    }

    private static List<Mistake> mistakes() {
        String given = System.getProperty("skep.events", "");
        if (!given.isEmpty()) {
            return Stream.of(given.split(", ?", -1)).map(Mistake::valueOf).toList();
        }
        Random random = new Random(Long.getLong("skep.seed", 1));
        List<Mistake> mistakes = new ArrayList<>();
        for (int round = 0; round < Integer.getInteger("skep.rounds", 1); round++) {
            List<Mistake> all = new ArrayList<>(List.of(Mistake.values()));
            Collections.shuffle(all, random);
            mistakes.addAll(all);
        }
        return mistakes;
    }

    private void makeAndUndo(Mistake mistake) throws Exception {
        switch (mistake) {
            case BLOCK_REMOVED -> {
                // A volume that an earlier mistake has replaced has no backup yet. The new row is only in the old copy.
                shell(SCHEDULED_BACKUP);
                writeRow();
                assertThat(apply("")).contains("an old copy on a", "keeps its old copy as the volume db.old-");
                apply(LEDGER);
                assertThat(skep.succeed("volume", "list")).doesNotContain("none yet");
            }
            case LABEL_RENAMED -> {
                String renamed =
                        LEDGER.replace("volume \"db\"", "volume \"books\"").replace("volume.db.", "volume.books.");
                example.write(host + renamed);
                assertThat(skep.run("apply", "-auto-approve").text())
                        .contains("seems to be renamed", "Nothing was changed");
                skep.succeed("apply", "-auto-approve", "-accept=volume-renamed");
                example.write(host + LEDGER);
                skep.succeed("apply", "-auto-approve", "-accept=volume-renamed");
            }
            case VOLUME_REPLACED -> {
                skep.succeed("apply", "-replace=volume.db", "-auto-approve");
                bringBackNewestCopy();
            }
            case WRONG_SNAPSHOT_RESTORED -> {
                skep.succeed(
                        "volume", "restore", "db", "-snapshot=" + snapshots().getFirst(), "-auto-approve");
                bringBackNewestCopy();
            }
            case BACKED_UP_AFTER_A_DELETE -> backUpAfterDelete();
            case DESTROYED_AND_RENAMED -> destroyAndRename();
        }
    }

    private void bringBackNewestCopy() throws Exception {
        assertThat(inTask("cat /data/rows")).isNotEqualTo(written);
        String copy = oldCopies().getLast();
        skep.succeed("volume", "restore", "db", "-copy=" + copy, "-auto-approve");

        String mistaken = oldCopies().getLast();
        skep.succeed("volume", "erase", mistaken, "-auto-approve");
        assertThat(shell("docker volume ls -q")).contains("db").doesNotContain(copy, mistaken);
    }

    private void backUpAfterDelete() throws Exception {
        shell(SCHEDULED_BACKUP);
        String withRows = snapshots().getLast();
        inTask("echo > /data/rows");
        skep.succeed("volume", "backup", "db");
        assertThat(skep.run("status").text()).doesNotContain("Service ledger");
        skep.succeed("volume", "restore", "db", "-snapshot=" + withRows, "-auto-approve");
    }

    /** The first apply stops once its host has found the snapshots, and the second restores the last backup. */
    private void destroyAndRename() throws Exception {
        assertThat(skep.succeed("destroy", "-auto-approve")).contains("volume.db: a last backup");
        host = host.replaceFirst("name = \"([^\"]+)\"", "name = \"$1x\"");
        example.write(host + LEDGER);
        lab = new Lab(lab.topology() + "x");
        assertThat(skep.run("apply", "-auto-approve").text()).contains("was not created empty");
        apply(LEDGER);
    }

    private String apply(String ledger) throws Exception {
        example.write(host + ledger);
        return skep.succeed("apply", "-auto-approve");
    }

    private List<String> oldCopies() throws Exception {
        return OLD_COPY.matcher(skep.succeed("volume", "list"))
                .results()
                .map(MatchResult::group)
                .toList();
    }

    private List<String> snapshots() throws Exception {
        return skep.succeed("volume", "snapshots", "db")
                .lines()
                .filter(line -> line.matches("[0-9a-f]{8} .* good.*"))
                .map(line -> line.substring(0, 8))
                .toList();
    }

    private void writeRow() throws Exception {
        written.add("row " + (written.size() + 1));
        inTask("echo " + written.getLast() + " >> /data/rows");
    }

    private List<String> inTask(String script) throws Exception {
        Await.that("the service runs")
                .within(Duration.ofMinutes(3))
                .until(() -> shell(TASK + "'ls /data' 2>&1 || :"), files -> files.contains("rows"));
        return shell(TASK + "'" + script + "'");
    }

    private List<String> shell(String script) throws InterruptedException {
        return lab.exec("a", "sh", "-ec", script);
    }
}
