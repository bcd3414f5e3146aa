package io.skep.cli.scenarios.secrets;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.Fleet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests secrets, configs and sensitive values while a service uses them. */
class ContentsInUseTest {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"config", "secret"})
    void a_rotation_that_leaves_out_a_service_is_refused(String kind) throws IOException {
        Files.writeString(directory.resolve("value.txt"), "first-value");
        Fleet fleet = new Fleet(directory, """
                KIND "c" { value = sensitive(file("value.txt")) }
                service "web" {
                  image = "web:1"
                  KIND { source = KIND.c }
                }
                """.replace("KIND", kind));
        Files.writeString(directory.resolve("value.txt"), "second-value");

        assertThat(fleet.runExpecting(8, "plan", "-target=" + kind + ".c")).contains("-target=service.web");

        fleet.runSuccessfully("apply", "-auto-approve", "-target=" + kind + ".c", "-target=service.web");
        fleet.runSuccessfully("plan", "-detailed-exitcode");
    }

    @Test
    void a_secret_that_is_one_of_skeps_own_words_leaves_its_output_intact() throws IOException {
        Files.writeString(
                directory.resolve("env.json"), "{\"A\":\"running\",\"B\":\"ready\",\"C\":\"default\",\"D\":\"skep\"}");
        Fleet fleet = new Fleet(directory, """
                service "web" {
                  image = "web:1"
                  env   = sensitive(jsondecode(file("env.json")))
                }
                """);

        for (String command : new String[] {"ps -json", "status -json", "status -prometheus", "status"}) {
            assertThat(fleet.runSuccessfully(command.split(" ", -1))).doesNotContain("sensitive value");
        }
    }
}
