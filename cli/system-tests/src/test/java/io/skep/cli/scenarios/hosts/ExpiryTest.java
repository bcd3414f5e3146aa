package io.skep.cli.scenarios.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.CommandFixture;
import io.skep.cli.simulated.SimulatedSkep;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.cli.simulated.SimulatedWorld;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.simulated.Fate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code expires_after}, and the commands that run in many workspaces. */
@Tag("long")
class ExpiryTest extends CommandFixture {

    private static final String TOPOLOGY = """
            variable "lifetime" { default = "8h" }
            skep {
              name          = "lab"
              expires_after = var.lifetime
            }
            host "alpha" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            """;

    @BeforeEach
    void start() throws IOException {
        writeTopology(TOPOLOGY);
    }

    @Test
    void destroys_a_topology_only_after_its_time() throws Exception {
        assertThat(output(0, "apply", "-auto-approve")).containsSubsequence("Start the clock", "host.alpha");
        clock.pause(Duration.ofHours(7).plusMinutes(30));

        assertThat(output(0, "status")).containsPattern("expires in (29|30)m");
        assertThat(output(0, "status", "-json")).containsPattern("\"expires_at\": ?\"\\d{4}-");
        assertThat(output(0, "destroy", "-expired", "-auto-approve")).contains("expires in", "Nothing was destroyed");
        assertNoChanges();

        clock.pause(Duration.ofMinutes(31));
        assertThat(output(0, "status")).contains("The topology has expired");
        succeed("destroy", "-expired", "-auto-approve");
        assertThat(resources()).isEmpty();
        assertThat(output(0, "destroy", "-expired", "-auto-approve")).contains("no expiry");
    }

    @Test
    void a_longer_lifetime_counts_from_the_first_apply_and_protects_before_it_is_applied() throws Exception {
        succeed("apply", "-auto-approve");
        clock.pause(Duration.ofHours(9).plusMinutes(30));
        writeTopology(TOPOLOGY.replace("8h", "12h"));

        assertThat(output(0, "destroy", "-expired", "-auto-approve")).contains("now sets a longer one");
        succeed("apply", "-auto-approve");
        assertThat(output(0, "status")).contains("expires in 2h");
        succeed("apply", "-auto-approve", "-replace=expiry.topology");
        assertThat(output(0, "status")).containsPattern("expires in (11h59m|12h00m)");
    }

    @Test
    void never_destroys_a_topology_without_an_expiry() throws Exception {
        succeed("apply", "-auto-approve");
        writeTopology(TOPOLOGY.replace("var.lifetime", "null"));
        succeed("apply", "-auto-approve");
        clock.pause(Duration.ofDays(400));

        assertThat(output(0, "destroy", "-expired", "-auto-approve")).contains("no expiry");
        assertThat(resources()).contains("host.alpha").doesNotContain("expiry");
    }

    @Test
    void what_a_failed_destroy_leaves_still_expires() throws Exception {
        Fate failingDestroy = new Fate() {
            @Override
            public void before(String host, String operation) throws RemoteException {
                if (operation.equals("destroy")) {
                    throw new RemoteException("denied", false);
                }
            }

            @Override
            public void after(String host, String operation) {}
        };
        try (SimulatedWorld world = SimulatedWorld.inMemory(directory.resolve(".skep"), clock, failingDestroy)) {
            skep = new SimulatedSkep(directory, world, clock);
            succeed("apply", "-auto-approve");
            clock.pause(Duration.ofHours(9));

            assertThat(skep.run("destroy", "-expired", "-auto-approve").exit()).isEqualTo(6);
            assertThat(resources()).contains("host.alpha", "expiry.topology");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"3d\"", "8", "\"0s\"", "\"-1h\"", "[]"})
    void rejects_a_lifetime_that_is_not_a_positive_duration(String value) throws IOException {
        writeTopology(TOPOLOGY.replace("var.lifetime", value));

        RunResult result = expect(1, "validate");
        assertThat(result.out() + result.err()).contains("main.hcl line 4", "positive duration");
    }

    @Test
    void creates_and_removes_a_classroom_with_one_command_each() throws Exception {
        Files.copy(
                Path.of(System.getProperty("skep.home"), "examples/classroom/main.hcl"),
                directory.resolve("main.hcl"),
                StandardCopyOption.REPLACE_EXISTING);
        String students =
                IntStream.rangeClosed(1, 20).mapToObj("s%02d"::formatted).collect(Collectors.joining(","));

        assertThat(output(0, "apply", "-auto-approve", "-workspace=" + students))
                .contains("[s01] Apply complete", "[s20] Apply complete", "20 succeeded, 0 did not");
        clock.pause(Duration.ofHours(9));
        assertThat(output(1, "apply", "-auto-approve", "-workspace=s01,late")).contains("workspace new late");
        succeed("workspace", "new", "late");
        succeed("apply", "-auto-approve", "-workspace=late");
        assertThat(output(0, "destroy", "-expired", "-all-workspaces", "-auto-approve"))
                .contains("[late] The topology expires in", "21 succeeded")
                .doesNotContain("[default]");

        assertThat(resourcesIn("s01") + resourcesIn("s20")).isEmpty();
        assertThat(resourcesIn("late").lines().filter(line -> line.startsWith("node.")))
                .hasSize(3);
    }

    @Test
    void a_failure_in_one_workspace_does_not_stop_the_others() throws IOException {
        writeTopology(TOPOLOGY.replace("var.lifetime", "skep.workspace == \"a\" ? \"never\" : \"1h\""));

        RunResult result = expect(6, "apply", "-auto-approve", "-workspace=a", "-workspace=b");
        assertThat(result.out()).contains("1 succeeded, 1 did not", "a: exit code 1");
        assertThat(resourcesIn("b")).contains("host.alpha");
        assertThat(skep.run("destroy", "-auto-approve", "-workspace=b,c").err()).contains("\"c\" does not exist");
        assertThat(resourcesIn("b")).contains("host.alpha");
    }

    private String resourcesIn(String workspace) {
        return skep.with(Map.of("SKEP_WORKSPACE", workspace))
                .run("state", "list")
                .out();
    }

    private String resources() {
        return resourcesIn("default");
    }

    @Test
    void the_crontab_in_the_guide_finds_skep_where_the_readme_installs_it() throws Exception {
        Path home = Path.of(System.getProperty("skep.home"));
        String prefix = Files.readString(home.resolve("README.md")).replaceFirst("(?s).*?dev install (/\\S+).*", "$1");
        List<String> crontab = Files.readAllLines(home.resolve("docs/guides/command-line.md")).stream()
                .dropWhile(line -> !line.startsWith("PATH="))
                .takeWhile(line -> !line.startsWith("```"))
                .toList();

        assertThat(crontab).hasSize(2);
        assertThat(crontab.getFirst().split("[=:]", -1)).contains(prefix + "/bin");
        succeed("apply", "-auto-approve");
        clock.pause(Duration.ofHours(9));
        assertThat(output(
                        0,
                        crontab.getLast()
                                .replaceFirst(".* skep -chdir=\\S+ ", "")
                                .split(" ", -1)))
                .contains("Destroy host alpha");
    }
}
