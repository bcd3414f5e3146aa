package io.skep.cli.acceptance.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.Skep;
import io.skep.plans.testing.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Takes a declared volume through prunes, an image's own volume, and moves among other volumes, on two real hosts. */
@Tag("slow")
@Tag("volumes")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class VolumeProtectionTest {

    private static final String DATA = "/var/lib/docker/volumes/books/_data";
    private static final String KEEPERS =
            "docker ps -aq --filter label=io.skep.keeper; docker images -q 'skep-keeper-*'";
    private static final String TASK = "$(docker ps -qf name=ledger)";
    private static final String VOLUME = "volume \"books\" { host = host.m[\"alpha\"] }";

    private static final String TOPOLOGY = """
            skep { name = "protection" }
            archive "web" {
              file  = "images/web.tar"
              build = ["sh", "../images/make-image.sh", "images/web.tar", "web:1", "busybox-static"]
            }
            host "m" {
              for_each = { alpha = "manager", bravo = "worker" }
              driver "lab" { with_engine = true }
              engine { preload = [archive.web.file] }
              swarm { role = each.value }
            }
            service "ledger" {
              image             = "web:1"
              resolve_image     = "never"
              args              = ["sh", "-c", "trap exit TERM; sleep 9999 & wait"]
              stop_grace_period = "1s"
              mount { source = "books"  target = "/data" }
              # another mount
            }
            """ + VOLUME + "\n";

    @TempDir
    private static Path root;

    private static Example example;
    private static Skep skep;
    private static Lab lab;

    @BeforeAll
    static void create() throws Exception {
        example = Example.fromText(TOPOLOGY, "protection", root);
        skep = example.skep(Map.of());
        lab = example.lab();
        assertThat(apply()).doesNotContain("warning:");
        shell("alpha", "echo 42 > " + DATA + "/rows");
    }

    @AfterAll
    static void remove() throws InterruptedException {
        lab.removeAll();
    }

    @Test
    @Order(0)
    void a_stranded_copy_survives_every_prune_until_it_is_erased() throws Exception {
        shell("bravo", """
                docker volume create books
                cd /var/lib/docker/volumes/books
                echo 41 > _data/rows
                ln -s 1 skep-copy
                ln -s 1000 skep-series
                """);
        assertThat(run("volume list")).contains("(stranded)");

        assertThat(apply()).contains("stranded_copy", "no service restarts");

        String copy = shell("bravo", "docker volume ls -q").getFirst();
        assertThat(copy).startsWith("books.old-");
        shell("bravo", "docker container prune -f; docker volume prune -f; ! docker volume rm " + copy);
        assertThat(shell("bravo", "cat /var/lib/docker/volumes/" + copy + "/_data/rows"))
                .containsExactly("41");
        assertThat(run("status")).contains("has a stranded copy", copy);

        run("volume erase " + copy + " -auto-approve");
        assertThat(shell("bravo", KEEPERS + "; docker volume ls -q")).isEmpty();
    }

    @Test
    @Order(1)
    void a_volume_without_a_keeper_gets_one_and_no_task_restarts() throws Exception {
        List<String> task = shell("alpha", "echo " + TASK + "; docker rm -f $(docker ps -qf label=io.skep.keeper) >&2");

        assertThat(run("status")).contains("Volume books can be pruned");
        assertThat(apply()).contains("\"missing\" -> \"running\"", "no service restarts");

        assertThat(task).containsAll(shell("alpha", "echo " + TASK));
        assertThat(run("audit"))
                .doesNotContainPattern("(restarts allowed|health check|limit|writable)[^.]*skep-keeper");
        skep.succeed("plan", "-detailed-exitcode");
    }

    @Test
    @Order(2)
    void a_volume_without_a_task_survives_a_restart_and_every_prune() throws Exception {
        shell("alpha", "docker service scale -d ledger=0");
        Await.that("the task has stopped").until(() -> shell("alpha", "docker ps -qf name=ledger"), List::isEmpty);

        shell("alpha", """
                systemctl restart docker
                docker save -o /tmp/web.tar web:1
                docker system prune -af --volumes
                docker volume prune -af || docker volume prune -f
                docker volume rm -f books
                docker load -i /tmp/web.tar
                """);

        apply();
        assertThat(shell("alpha", "docker exec " + TASK + " cat /data/rows")).containsExactly("42");
    }

    @Test
    @Order(3)
    void an_images_own_volume_is_reported_until_a_mount_covers_it() throws Exception {
        for (String host : List.of("alpha", "bravo")) {
            shell(host, """
                    docker run --name seed --network none web:1 sh -c 'mkdir -p /data/db; echo seed > /data/db/seed'
                    docker commit --change 'VOLUME /data/db/' seed web:2
                    """);
        }
        example.edit("= \"web:1\"", "= \"web:2\"");

        assertThat(run("plan")).contains("declares the VOLUME /data/db,", "target \"/data/db\"");
        assertThat(apply()).contains("The image of service.ledger declares the VOLUME /data/db,");
        assertThat(run("status")).doesNotContain("anonymous");

        shell("alpha", "docker exec " + TASK + " sh -c 'echo 43 > /data/db/rows'");
        assertThat(run("status")).contains("Service ledger has data in an anonymous volume", "/data/db");

        for (String command : List.of("drain alpha", "restart alpha", "stop -all")) {
            Result refused = skep.start(command.split(" ", -1)).await();
            assertThat(refused.exitCode()).as(refused.text()).isNotZero();
            assertThat(refused.text()).contains("Data will be lost for good", "/data/db");
        }

        example.edit("# another mount", "mount { target = \"/data/db/\" }");
        assertThat(apply())
                .contains("cannot be undone: ledger: the anonymous volume at /data/db")
                .doesNotContain("declares the VOLUME", "No data is deleted");
        shell("alpha", "docker exec " + TASK + " sh -c 'echo 44 > /data/db/rows'");
        assertThat(run("status") + run("plan")).doesNotContain("anonymous");
    }

    @Test
    @Order(4)
    void a_move_spares_foreign_volumes_and_follows_hard_links_that_are_replaced() throws Exception {
        for (String host : List.of("alpha", "bravo")) {
            shell(
                    host,
                    "docker volume create books.incoming && echo mine > " + DATA.replace("books", "books.incoming")
                            + "/file");
        }
        // Between the first pass and the second, one link gets other content, and one is replaced by an equal file.
        shell("alpha", "cd " + DATA + """
                 && echo one > h1 && ln h1 h2 && ln h1 h3 && ln h1 h4
                cat > /usr/local/bin/rsync <<'END'
                #!/bin/sh
                /usr/bin/rsync "$@" || exit
                [ ! -e /run/replaced ] || exit 0
                : > /run/replaced
                echo another > new && mv new h2 && cp -p h3 new && mv new h3
                END
                chmod +x /usr/local/bin/rsync
                """);
        example.edit("m[\"alpha\"]", "m[\"bravo\"]");

        assertThat(apply()).contains("the volume books.incoming is left alone");

        assertThat(shell("bravo", "cd " + DATA + " && stat -c %h h1 h2 h3 h4 && cat h1 h2 h3 h4 rows"))
                .containsExactly("2", "1", "1", "2", "one", "another", "one", "one", "42");
        for (String host : List.of("alpha", "bravo")) {
            assertThat(shell(host, "cat /var/lib/docker/volumes/books.incoming*/_data/*"))
                    .containsExactly("mine");
        }
        assertThat(shell("bravo", "docker volume inspect books").toString()).doesNotContain("io.skep.incoming");
        assertThat(shell("alpha", KEEPERS)).isEmpty();
        assertThat(shell("bravo", KEEPERS)).hasSize(2);
    }

    @Test
    @Order(5)
    void a_move_resumes_the_unlabeled_copy_of_an_open_transfer() throws Exception {
        shell("alpha", """
                echo 'path = /var/lib/docker/volumes/books.incoming/_data' > /run/skep-volumes/books/rsyncd.conf
                : > /run/skep-volumes/books/serve
                """);
        example.edit("m[\"bravo\"]", "m[\"alpha\"]");

        assertThat(apply()).doesNotContain("left alone");

        assertThat(shell("alpha", "docker volume ls -qf name=incoming; cat " + DATA + "/rows"))
                .containsExactly("42");
    }

    @Test
    @Order(6)
    void a_move_survives_prunes_on_the_new_host() throws Exception {
        shell("bravo", "systemd-run --unit pruning sh -c 'while sleep 0.1; do docker volume prune -af; done'");
        example.edit("m[\"alpha\"]", "m[\"bravo\"]");

        apply();

        shell("bravo", "systemctl stop pruning");
        assertThat(shell("bravo", "docker exec " + TASK + " cat /data/rows")).containsExactly("42");
        assertThat(shell("bravo", KEEPERS)).hasSize(2);
    }

    @Test
    @Order(7)
    void the_keeper_goes_when_the_volume_is_forgotten_or_destroyed() throws Exception {
        String removed = "removed { from = volume.books  lifecycle { destroy = false } }";
        String volume = VOLUME.replace("alpha", "bravo");
        example.edit(volume, removed);
        apply();
        assertThat(shell("bravo", KEEPERS + "; cat " + DATA + "/rows")).containsExactly("42");

        example.edit(removed, volume);
        apply();
        assertThat(shell("bravo", KEEPERS)).hasSize(2);

        skep.succeed("destroy", "-auto-approve", "-target=volume.books");
        assertThat(shell("bravo", KEEPERS + "; docker volume ls -qf 'name=^books$'"))
                .isEmpty();
    }

    private static String apply() throws IOException, InterruptedException {
        Result result = skep.start("apply", "-auto-approve").follow(Duration.ofMinutes(20));
        assertThat(result.exitCode()).as(result.text()).isZero();
        return result.text().replaceAll("\\s+", " ");
    }

    private static String run(String command) throws IOException, InterruptedException {
        return skep.start(command.split(" ", -1)).await().text().replaceAll("\\s+", " ");
    }

    private static List<String> shell(String host, String script) throws InterruptedException {
        return lab.exec(host, "sh", "-c", script);
    }
}
