package io.skep.cli.scenarios.secrets;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.Fleet;
import io.skep.cli.simulated.SimulatedSkep;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.plans.fake.FakePace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sensitive values that the state holds in clear work like plain ones, and stay out of the output. */
class ClearSecretsTest {

    private static final String CONSENT = "-accept=sensitive-value-in-clear";
    private static final String HOST = """
            variable "name" { sensitive = true }
            host "edge" {
              name = var.name
              driver "simulated" {}
              engine {}
              swarm { role = "worker" }
            }
            file "motd" { path = "/etc/motd"  content = "hello" }
            """;

    @TempDir
    private Path directory;

    private Path variables() {
        return directory.resolve("skep.skepvars");
    }

    @BeforeEach
    void setVariable() throws IOException {
        Files.writeString(variables(), "name = \"canary-7f3a\"\n");
    }

    @Test
    void a_name_that_is_also_a_secret_elsewhere_stays_intact_and_needs_no_variable_to_be_removed() throws IOException {
        Fleet fleet = new Fleet(directory, "variable \"name\" { sensitive = true }\n# here");
        String blocks =
                HOST + "command \"c\" { check = [\"true\"]  run = [\"true\"]  environment = { EDGE = var.name } }\n";
        fleet.edit("variable \"name\" { sensitive = true }\n# here", blocks);

        fleet.runExpecting(8, "apply", "-auto-approve");
        assertThat(fleet.runSuccessfully("apply", "-auto-approve", CONSENT))
                .contains("Sensitive value stored in clear")
                .doesNotContain("canary");
        fleet.runSuccessfully("plan", "-detailed-exitcode");
        assertThat(fleet.runSuccessfully("state", "pull"))
                .contains("canary-7f3a")
                .doesNotContain("(sensitive value)");

        fleet.edit(blocks, "");
        Files.delete(variables());
        assertThat(fleet.runSuccessfully("state", "list") + fleet.runSuccessfully("apply", "-auto-approve"))
                .contains("host.edge will be destroyed")
                .doesNotContain("canary");
    }

    @Test
    void a_name_that_is_marked_later_changes_only_the_state() throws IOException {
        Fleet fleet = new Fleet(directory, HOST.replace("sensitive = true", "sensitive = false"));
        assertThat(fleet.runSuccessfully("show")).contains("canary");
        fleet.edit("sensitive = false", "sensitive = true");

        assertThat(fleet.runSuccessfully("apply", "-auto-approve"))
                .contains("change no resource", "0 added, 0 changed, 0 destroyed")
                .doesNotContain("canary");

        fleet.runSuccessfully("plan", "-detailed-exitcode");
        fleet.runSuccessfully("apply", "-refresh-only", "-auto-approve");
        Files.delete(variables());
        assertThat(fleet.runSuccessfully("show")).doesNotContain("canary");
    }

    /** The archive has a project that release 0.2.0 applied, with a sensitive host name, role and network. */
    @Test
    void a_state_of_release_0_2_needs_no_change_to_a_resource() throws Exception {
        Path archive = Path.of(ClearSecretsTest.class
                .getResource("/sensitive-fields-0.2.0.tar.gz")
                .toURI());
        assertThat(new ProcessBuilder("tar", "-xzf", archive.toString(), "-C", directory.toString())
                        .start()
                        .waitFor())
                .isZero();
        // Its simulated host is up only from the time of the recording.
        FakePace clock = new FakePace();
        clock.pause(Duration.between(clock.now(), Instant.parse("2027-01-01T00:00:00Z")));
        SimulatedSkep skep = new SimulatedSkep(directory, clock);

        RunResult applied = skep.run("apply", "-auto-approve");

        assertThat(applied.out() + applied.err())
                .contains("0 added, 0 changed, 0 destroyed")
                .doesNotContain("canary");
        assertThat(skep.run("plan", "-detailed-exitcode").exit()).isZero();
        Files.delete(variables());
        assertThat(skep.run("show").out()).contains("host.a").doesNotContain("canary");
    }

    @Test
    void a_sensitive_map_of_a_stack_may_have_a_port_beside_a_password() throws IOException {
        Files.writeString(variables(), "all = { PORT = \"47113\", PASSWORD = \"hunter2-x\" }\n");
        Files.writeString(directory.resolve("compose.yaml"), """
                services:
                  web: { image: 'web:1', ports: ['${PORT}:80'], environment: { P: '${PASSWORD}' } }
                """);
        Fleet fleet = new Fleet(directory, "variable \"all\" { sensitive = true }\n# here");
        fleet.edit("# here", "stack \"s\" { compose = \"compose.yaml\"  environment = var.all }");

        assertThat(fleet.runSuccessfully("apply", "-auto-approve", CONSENT) + fleet.runSuccessfully("show"))
                .contains("\"environment.PORT\" is sensitive")
                .doesNotContain("environment.PASSWORD", "47113", "hunter2");

        fleet.runSuccessfully("plan", "-detailed-exitcode");
        assertThat(fleet.runSuccessfully("state", "pull")).contains("47113").doesNotContain("hunter2");
    }
}
