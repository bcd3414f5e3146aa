package io.skep.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.testing.ExpectedWarnings;
import io.skep.plans.warning.TopologyWarnings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Release 0.7.0 applied the workspace staging, with a variable's default and a value of {@code .env}. It read no other file. */
@Tag("long")
class StoredWorkspaceTest {
    @TempDir
    private Path target;

    private Project project;

    @BeforeEach
    void extract() throws Exception {
        Path archive = Path.of(Objects.requireNonNull(getClass().getResource("/workspace-0.7.0.tar.gz"))
                .toURI());
        Path directory = Tar.extract(archive, "shop", target);
        project = new Project(
                directory, Files.getLastModifiedTime(directory).toInstant().plusSeconds(3600));
        project.setEnv("SKEP_WORKSPACE", "staging");
    }

    @Test
    void files_with_the_deployed_values_change_nothing() throws Exception {
        project.write("staging.skepvars", "site = \"deployed.example\"");
        project.write(".env.staging", "DB=deployed");

        assertThat(project.run("apply", "-auto-approve")).doesNotContain("Warning", "WILL BE DOWN");
        project.assertEmptyPlan();
    }

    @Test
    void a_variable_file_that_was_never_read_is_refused_until_it_is_passed_once() throws Exception {
        project.write("staging.skepvars", "site = \"stale.example\"");

        ExpectedWarnings.assertRaised(
                TopologyWarnings.WORKSPACE_FILE_NEWLY_READ,
                project.expectExit(8, "apply", "-auto-approve").out());

        project.run("apply", "-auto-approve", "-var-file=staging.skepvars");
        project.write("staging.skepvars", "site = \"next.example\"");
        assertThat(project.run("plan")).contains("next.example").doesNotContain("Warning");
    }

    @Test
    void an_env_file_that_was_never_read_is_refused_until_it_is_listed() throws Exception {
        project.write(".env.staging", "DB=stale");

        ExpectedWarnings.assertRaised(
                TopologyWarnings.WORKSPACE_FILE_NEWLY_READ,
                project.expectExit(8, "apply", "-auto-approve").out());

        project.write(
                "main.hcl",
                Files.readString(project.file("main.hcl"))
                        .replace("environment =", "env_files = [\".env\", \".env.staging\"]\nenvironment ="));
        assertThat(project.run("plan")).contains("~ DB").doesNotContain("Warning");
    }
}
