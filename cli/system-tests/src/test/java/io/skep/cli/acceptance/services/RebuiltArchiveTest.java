package io.skep.cli.acceptance.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.Skep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rebuilds an archive under its old tag, for an engine whose image IDs differ from the archive's. */
@Tag("slow")
@Tag("services")
class RebuiltArchiveTest {

    private static final String TOPOLOGY = """
            skep { name = "rebuilt" }
            archive "tool" {
              file  = "images/tool.tar"
              build = ["sh", "../images/make-image.sh", "images/tool.tar", "tool:1", "busybox-static", "sleep", "1000"]
            }
            host "boss" {
              driver "lab" { with_engine = true }
              engine {
                preload = [archive.tool.file]
                %s
              }
              swarm { role = "manager" }
            }
            service "web" {
              image             = "tool:1"
              stop_grace_period = "1s"
              update { monitor = "5s" }
            }
            """.formatted(Lab.CONTAINERD_STORE);

    @Test
    void the_apply_that_builds_another_image_rolls_it_out_or_goes_back(@TempDir Path root)
            throws IOException, InterruptedException {
        Example example = Example.fromText(TOPOLOGY, "rebuilt", root);
        Skep skep = example.skep();
        Lab lab = example.lab();
        try {
            skep.succeed("apply", "-auto-approve");
            List<String> first = containers(lab, "{{.ID}}");

            Files.delete(example.directory().resolve("images/tool.tar"));
            skep.succeed("apply", "-auto-approve");
            assertThat(containers(lab, "{{.ID}}")).hasSize(1).isEqualTo(first);

            example.edit("\"1000\"", "\"never\"");
            assertThat(skep.run("apply", "-auto-approve").text()).contains("so it is rolled back");
            assertThat(containers(lab, "{{.Command}}")).containsExactly("\"sleep 1000\"");

            example.edit("\"never\"", "\"2000\"");
            skep.succeed("apply", "-auto-approve");
            assertThat(containers(lab, "{{.Command}}")).containsExactly("\"sleep 2000\"");
            skep.succeed("plan", "-detailed-exitcode");
        } finally {
            lab.removeAll();
        }
    }

    private static List<String> containers(Lab lab, String format) throws InterruptedException {
        return lab.exec("boss", "docker", "ps", "--format", format);
    }
}
