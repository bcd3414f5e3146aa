package io.skep.cli.scenarios.secrets;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.CommandFixture;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests secrets whose value comes from an external program. skep never writes the value to a file, and runs the program
 * again for every apply.
 */
class ProgramSecretsTest extends CommandFixture {

    private static final String TOPOLOGY = """
            skep { name = "shop" }
            host "m" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            secret "db" { value = program("cat", "password.txt") }
            service "web" {
              image    = "nginx:1"
              replicas = 3
              secret { source = secret.db }
            }
            """;

    @BeforeEach
    void setUp() throws IOException {
        writeTopology(TOPOLOGY);
        writePassword("hunter-one");
        assertThat(skep.run("apply", "-auto-approve").err()).isEmpty();
    }

    private void writePassword(String content) throws IOException {
        write("password.txt", content + "\n");
    }

    @Test
    void rotates_a_changed_secret_without_writing_it_to_any_file() throws IOException {
        assertThat(skep.run("plan").out()).contains("No changes.");
        writePassword("hunter-two");

        RunResult plan = skep.run("plan", "-out=next.plan");
        assertThat(plan.out())
                .contains("secret.db must be replaced", "service.web will be updated in place")
                .doesNotContain("hunter");
        RunResult rotation = skep.run("apply", "next.plan");

        assertThat(rotation.err()).isEmpty();
        assertThat(rotation.out())
                .containsSubsequence("Create secret db: done", "Wait for service web to converge: done")
                .contains("Remove secret db (deposed): done")
                .doesNotContain("hunter");
        assertThat(skep.run("plan").out()).contains("No changes.");
        assertThat(filesContaining("hunter")).containsExactly("password.txt");
    }

    @Test
    void refuses_a_saved_plan_if_the_secret_changed_since_planning() throws IOException {
        writePassword("hunter-two");
        assertThat(skep.run("plan", "-out=next.plan").err()).isEmpty();
        writePassword("hunter-three");

        RunResult refused = expect(5, "apply", "next.plan");
        assertThat(refused.err()).contains("secret.db").doesNotContain("hunter");
        assertThat(skep.run("apply", "-auto-approve").err()).isEmpty();
        assertThat(skep.run("plan").out()).contains("No changes.");
    }

    @Test
    void reports_a_failed_program_with_its_location_and_error_output() throws IOException {
        Files.delete(directory.resolve("password.txt"));

        RunResult plan = expect(1, "plan");
        assertThat(plan.err()).contains("Program failed", "main.hcl", "\"cat\" exited with status 1", "password.txt");
    }

    @Test
    void status_works_while_the_program_fails_or_is_missing() throws IOException {
        Files.delete(directory.resolve("password.txt"));
        assertStatusGoesByState("Program failed");

        writeTopology(TOPOLOGY.replace("\"cat\"", "\"/no/such/program\""));
        assertStatusGoesByState("Program cannot be run");
    }

    private void assertStatusGoesByState(String cause) {
        RunResult status = expect(0, "status");
        assertThat(status.out() + status.err()).contains("Warning: " + cause, "The state stands in", "3/3");
    }

    private List<String> filesContaining(String text) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile)
                    .filter(file -> read(file).contains(text))
                    .map(file -> directory.relativize(file).toString())
                    .filter(name -> !name.contains("simulated"))
                    .toList();
        }
    }

    private static String read(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
