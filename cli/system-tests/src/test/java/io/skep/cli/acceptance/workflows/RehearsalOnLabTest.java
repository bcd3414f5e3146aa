package io.skep.cli.acceptance.workflows;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.Lab;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rehearses an edit to an image's source on real engines. */
@Tag("slow")
@Tag("services")
class RehearsalOnLabTest {
    private static final String TOPOLOGY = """
            skep { name = "rehearsed" }

            archive "base" {
              file  = "images/base.tar"
              build = ["sh", "../images/make-image.sh", "images/base.tar", "skep-rehearsed-base:1", "busybox-static"]
            }

            image "app" {
              context = "./app"
              preload = [archive.base.file]
            }

            host "manager" {
              driver "lab" { with_engine = true }
              engine {}
              swarm { role = "manager" }
            }

            secret "token" { value = sensitive(file("token")) }

            service "web" {
              image             = image.app.name
              replicas          = 2
              stop_grace_period = "1s"
              secret { source = secret.token }
              health {
                command  = ["CMD", "test", "-e", "/healthy"]
                interval = "1s"
                retries  = 3
              }
              update {
                # Without a delay, Swarm may stop the second task before it notices that the first has failed.
                delay          = "5s"
                monitor        = "1s"
                failure_action = "rollback"
              }
              rollback { monitor = "1s" }
            }
            """;

    @TempDir
    private Path root;

    @Test
    void catches_an_image_that_fails_its_health_check_and_leaves_the_cluster_untouched() throws Exception {
        Example example = Example.fromText(TOPOLOGY, "rehearsed", root);
        Lab lab = example.lab();
        Path dockerfile =
                Files.createDirectory(example.directory().resolve("app")).resolve("Dockerfile");
        Files.writeString(example.directory().resolve("token"), "canary");
        try {
            Files.writeString(
                    dockerfile, "FROM skep-rehearsed-base:1\nRUN touch /healthy\nCMD [\"sleep\", \"100000\"]\n");
            var applied = example.skep().run("apply", "-auto-approve");
            assertThat(applied.exitCode()).as(applied.toString()).isZero();
            // The old source and the local copy of the old image are gone. Only the real node has it.
            removeLocalBuilds(lab);
            Files.writeString(dockerfile, """
                    FROM skep-rehearsed-base:1
                    CMD ["sh", "-c", "echo token=$(cat /run/secrets/token); sleep 100000"]
                    """);
            List<Object> before = snapshot(example);

            var result = example.skep().run("rehearse");

            assertThat(result.exitCode()).as(result.toString()).isEqualTo(10);
            assertThat(result.toString().replaceAll("\\s+", " "))
                    .contains("unhealthy container", "token=placeholder", "web 2 1 2", "The rehearsal failed.")
                    .doesNotContain("token=canary");
            assertThat(snapshot(example)).isEqualTo(before);
        } finally {
            lab.removeAll();
            removeLocalBuilds(lab);
            lab.docker("image", "rm", "--force", "skep-rehearsed-base:1");
        }
    }

    /** Returns what a rehearsal must not change, and what it must not leave behind. */
    private static List<Object> snapshot(Example example) throws Exception {
        Lab lab = example.lab();
        return List.of(
                example.skep().run("state", "pull").toString(),
                lab.objectVersions("manager"),
                lab.exec("manager", "docker", "ps", "--quiet"),
                lab.exec("manager", "docker", "images", "--quiet"),
                lab.docker("ps", "--all", "--quiet", "--filter", "name=rehearsal-"),
                lab.docker("network", "ls", "--quiet", "--filter", "name=skep-rehearsal-"),
                lab.docker("images", "--quiet", "localhost:0/rehearsal-*/*"));
    }

    private static void removeLocalBuilds(Lab lab) throws InterruptedException {
        for (String id : lab.docker("images", "--quiet", "localhost:0/rehearsed/app")) {
            lab.docker("image", "rm", "--force", id);
        }
    }
}
