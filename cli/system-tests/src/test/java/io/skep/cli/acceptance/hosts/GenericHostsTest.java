package io.skep.cli.acceptance.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.Skep;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Applies the full-stack example to existing hosts, two of which already have an engine, by changing only its
 * variables.
 */
@Tag("slow")
@Tag("hosts")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class GenericHostsTest {

    private static final String MACHINES = """
            skep {
              name = "machines"
            }

            host "machine" {
              for_each = { bravo = false, charlie = false, delta = true, echo = true }
              driver "lab" { with_engine = each.value }
            }
            """;

    @TempDir
    private static Path root;

    private Example machines = new Example(Path.of("."), "machines");

    @AfterAll
    void removeHosts() throws InterruptedException {
        machines.lab().removeAll();
    }

    @Test
    void creates_and_destroys_a_swarm_on_existing_hosts_and_keeps_the_hosts() throws IOException, InterruptedException {
        machines = Example.fromText(MACHINES, "machines", root);
        machines.skep().succeed("apply", "-auto-approve");
        Lab lab = machines.lab();
        assertGenericExamplePlansAndReportsMissingKey();
        Example stack = Example.copyOf("docker-full-stack", "stack-on-machines", root);
        List<String> addresses = new ArrayList<>();
        for (String name : List.of("bravo", "charlie", "delta", "echo")) {
            addresses.add(name + " = \"" + lab.address(name) + "\"");
        }
        Skep skep = stack.skep(Map.of(
                "SKEP_VAR_driver",
                "generic",
                "SKEP_VAR_user",
                "root",
                "SKEP_VAR_key",
                machines.directory().resolve(".skep/keys/lab_ed25519").toString(),
                "SKEP_VAR_known_hosts",
                machines.directory().resolve(".skep/known_hosts").toString(),
                "SKEP_VAR_addresses",
                "{ " + String.join(", ", addresses) + " }"));

        skep.succeed("apply", "-auto-approve");

        assertThat(lab.nodes("bravo").keySet()).isEqualTo(new TreeSet<>(List.of("bravo", "charlie", "delta", "echo")));
        assertThat(lab.services("bravo")).containsEntry("hello-global", "4/4").containsEntry("redis", "4/4");
        assertThat(skep.run("plan", "-detailed-exitcode").exitCode()).isZero();

        skep.succeed("destroy", "-auto-approve");

        for (String name : List.of("bravo", "charlie", "delta", "echo")) {
            assertThat(lab.exec(name, "docker", "info", "--format", "{{.Swarm.LocalNodeState}}"))
                    .as("%s still exists, has an engine and is not in a swarm", name)
                    .containsExactly("inactive");
        }
        machines.skep().succeed("destroy", "-auto-approve");
        assertThat(lab.hosts()).isEmpty();
    }

    private void assertGenericExamplePlansAndReportsMissingKey() throws IOException, InterruptedException {
        Skep skep = Example.copyOf("generic", "smallest", root)
                .skep(Map.of(
                        "SKEP_VAR_manager", machines.lab().address("delta"),
                        "SKEP_VAR_workers", "{}",
                        "SKEP_VAR_known_hosts",
                                machines.directory()
                                        .resolve(".skep/known_hosts")
                                        .toString()));

        assertThat(skep.succeed(
                        "plan", "-full", "-var", "key=" + machines.directory().resolve(".skep/keys/lab_ed25519")))
                .contains("node.alpha will be created");
        assertThat(skep.run("apply", "-auto-approve", "-var", "key=lost").text())
                .contains("the key file")
                .containsIgnoringWhitespaces("lost does not exist or is not readable");
    }
}
