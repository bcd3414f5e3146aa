package io.skep.cli.scenarios.providers;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import io.skep.plans.testing.ExpectedWarnings;
import io.skep.plans.warning.ProviderWarnings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Life with a state that skep has taken over, and that has left the directory. */
class TakenStateTest {
    private static final String RETIRED = "terraform { required_version = \"< 0.1\" }\n";
    private static final String DECLARED = "resource \"terraform_data\" \"declared\" {}\n";
    private static final String RESOURCE = """
            {"mode": "managed", "type": "terraform_data", "name": "%1$s", "provider": "provider[\\"terraform.io/builtin/terraform\\"]",
             "instances": [{"schema_version": 0, "skip_destroy": %2$s, "attributes": {"id": "%1$s"}}]}
            """;

    @TempDir
    private Path directory;

    private ProviderProject project;

    @BeforeEach
    void takeOver() throws IOException {
        project = new ProviderProject(directory, Components.real());
        project.write("main.tf", DECLARED)
                .write("old.json", """
                        {"version": 4, "terraform_version": "1.12.6", "serial": 3, "lineage": "first", "resources": [%s, %s]}
                        """.formatted(
                                RESOURCE.formatted("declared", false), RESOURCE.formatted("kept", true)))
                .run(0, "adopt", "-terraform=old.json");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            notes.txt    | Terraform or OpenTofu   | into retired.tf and into retired.tofu.
            retired.tf   | OpenTofu 1.12 and later | into retired.tofu.
            retired.tofu | Terraform from          | into retired.tf.
            """)
    void a_plan_warns_until_both_tools_are_stopped(String file, String running, String advice) throws IOException {
        project.write("versions.tf", "terraform { required_version = \">= 1.5, < 2.0\" }\n");
        assertThat(project.write(file, RETIRED).run(0, "plan")).contains("Nothing stops " + running, advice);

        project.write("retired.tf", RETIRED).write("retired.tofu", RETIRED);

        assertThat(project.run(0, "plan")).doesNotContain("Warning");
    }

    @Test
    void a_clone_without_the_record_is_warned_of_a_remote_state_and_of_the_lineage() throws IOException {
        assertThat(project.run(0, "state", "pull", "-terraform")).doesNotContain("Warning");
        Files.delete(directory.resolve(".skep/terraform.json"));
        assertThat(project.run(0, "plan")).doesNotContain("Warning");

        project.write("backend.tf", "terraform {\nbackend \"gcs\" {}\n}\n");

        ExpectedWarnings.assertRaised(ProviderWarnings.TERRAFORM_NOT_RETIRED, project.run(0, "plan"));
        String pulled = project.run(0, "state", "pull", "-terraform");
        ExpectedWarnings.assertRaised(ProviderWarnings.TERRAFORM_EXPORT_INCOMPLETE, pulled);
        assertThat(pulled).contains("needs -force", "copy .skep/terraform.json");
    }

    @Test
    void an_object_with_skip_destroy_is_exported_with_it_and_is_forgotten() {
        assertThat(project.run(0, "state", "pull", "-terraform")).containsOnlyOnce("skip_destroy");

        assertThat(project.apply()).contains("0 destroyed, 1 forgotten");
    }
}
