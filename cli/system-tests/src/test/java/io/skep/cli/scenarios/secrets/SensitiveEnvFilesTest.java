package io.skep.cli.scenarios.secrets;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.Fleet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the ways in which people write a password in {@code .env}. */
class SensitiveEnvFilesTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            export PASSWORD="tiger\\$lily"         | tiger$lily
            PASSWORD="tiger$$lily\\"9\\\\" # new   | tiger$lily"9\\
            PASSWORD='tiger$lily' # since May      | tiger$lily
            PASSWORD=tiger#lily # since May        | tiger#lily
            PASSWORD=tiger$$lily                   | tiger$lily
            """)
    void a_password_with_escapes_or_a_comment_reaches_its_service_through_a_saved_plan(String line, String password)
            throws IOException {
        Files.writeString(directory.resolve(".env"), "OTHER=1\n" + line + "\n");
        Files.writeString(
                directory.resolve("compose.yaml"), "services: { db: { image: 'db:1', environment: [PASSWORD] } }");
        Fleet fleet = new Fleet(directory, "stack \"shop\" { compose = \"compose.yaml\"  sensitive = [\"PASSWORD\"] }");
        Files.writeString(directory.resolve(".env"), line.replace("tiger", "snow") + "\n");

        assertThat(fleet.runSuccessfully("plan", "-out=next.plan")).doesNotContain("lily");
        fleet.runSuccessfully("apply", "next.plan");

        assertThat(fleet.swarm()
                        .objects("services")
                        .getFirst()
                        .at("/Spec/TaskTemplate/ContainerSpec/Env/0")
                        .asString())
                .isEqualTo("PASSWORD=" + password.replace("tiger", "snow"));
        assertThat(fleet.runSuccessfully("state", "pull")).doesNotContain("lily");
    }
}
