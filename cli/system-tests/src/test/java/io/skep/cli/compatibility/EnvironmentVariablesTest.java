package io.skep.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Released environment variables keep their names and their effect. */
class EnvironmentVariablesTest {
    @TempDir
    private Path target;

    @ParameterizedTest
    @MethodSource(Release.FIRST)
    void environment_variables_supply_variables_and_arguments(Release release) throws Exception {
        Project project = release.fixture("json", target);
        project.setEnv("SKEP_VAR_replicas", "7");
        project.setEnv("SKEP_CLI_ARGS_plan", "-out=next.plan");
        project.run("plan");

        project.setEnv("SKEP_CLI_ARGS", "-json");

        assertThat(project.json("show", "next.plan")
                        .at("/planned_values/outputs/replicas/value")
                        .asInt())
                .isEqualTo(7);
    }

    @ParameterizedTest
    @MethodSource(Release.FIRST)
    void skep_workspace_selects_the_workspace(Release release) throws Exception {
        Project project = release.fixture("json", target);
        project.run("workspace", "new", "staging");
        project.run("workspace", "select", "default");

        project.setEnv("SKEP_WORKSPACE", "staging");

        assertThat(project.run("workspace", "show").strip()).isEqualTo("staging");
    }

    @ParameterizedTest
    @MethodSource(Release.FIRST)
    void the_passphrase_is_read_from_a_file(Release release) throws Exception {
        Project project = release.stored("sealed", target);
        project.write("passphrase", Project.PASSPHRASE + "\n");

        project.setEnv("SKEP_STATE_PASSPHRASE_FILE", project.file("passphrase").toString());

        assertThat(project.run("state", "list")).contains("swarm.cluster");
    }

    @ParameterizedTest
    @MethodSource(Release.FIRST)
    void http_credentials_are_sent_to_the_backend(Release release) throws Exception {
        Project project = release.fixture("http", target);
        try (HttpStateServer server = new HttpStateServer(Files.readAllBytes(project.file("state.document")))) {
            project.setEnv("SKEP_VAR_address", server.address());

            project.setEnv("SKEP_HTTP_USERNAME", "ann");
            project.setEnv("SKEP_HTTP_PASSWORD", "fixture");
            project.run("state", "list");
            assertThat(server.authorization()).isEqualTo("Basic YW5uOmZpeHR1cmU=");

            project.setEnv("SKEP_HTTP_TOKEN", "fixture");
            project.run("state", "list");
            assertThat(server.authorization()).isEqualTo("Bearer fixture");
        }
    }

    /** Needs a process of its own, because the drivers are found once for each process. */
    @Test
    void skep_drivers_names_the_directory_of_custom_drivers() throws Exception {
        Files.createDirectories(target.resolve("drivers/rack"));
        Files.writeString(target.resolve("main.hcl"), "host \"a\" {\n  driver \"other\" {}\n}\n");
        ProcessBuilder validate =
                new ProcessBuilder(Project.processArguments("-chdir=" + target, "validate")).redirectErrorStream(true);
        validate.environment().put("SKEP_DRIVERS", target.resolve("drivers").toString());

        assertThat(validate.start().inputReader().readAllAsString()).containsPattern("\\brack\\b");
    }
}
