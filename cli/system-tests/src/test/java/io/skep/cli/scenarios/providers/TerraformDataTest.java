package io.skep.cli.scenarios.providers;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The built-in provider, with no provider installed. */
class TerraformDataTest {
    private ProviderProject project;

    @BeforeEach
    void createProject(@TempDir Path directory) {
        project = new ProviderProject(directory, Components.real());
        project.environment.remove("SKEP_PLUGIN_DIR");
    }

    private ProviderProject write(String body) throws IOException {
        return project.write("""
                resource "terraform_data" "a" {
                %s
                }
                output "id" { value = terraform_data.a.id }
                output "output" { value = jsonencode(terraform_data.a.output) }
                """.formatted(body));
    }

    private String output(String name) {
        return project.run(0, "output", "-raw", name).strip();
    }

    @Test
    void a_new_input_is_an_update_and_a_new_trigger_a_replacement() throws IOException {
        write("input = { a = [1, \"b\"], c = null }").apply();
        String id = output("id");
        assertThat(output("output")).isEqualTo("{\"a\":[1,\"b\"],\"c\":null}");
        project.assertNoChanges();

        write("").apply();
        assertThat(output("output")).isEqualTo("null");
        assertThat(output("id")).isEqualTo(id);

        assertThat(write("input = 2\ntriggers_replace = [1]").apply()).contains("forces replacement");
        assertThat(output("output")).isEqualTo("2");
        assertThat(output("id")).isNotEqualTo(id);
        project.assertNoChanges();
        project.run(0, "destroy", "-auto-approve");
    }

    @Test
    void an_import_keeps_the_id() throws IOException {
        write("input = 1")
                .write("import.hcl", "import {\nto = terraform_data.a\nid = \"old\"\n}\n")
                .apply();
        assertThat(output("id")).isEqualTo("old");
        assertThat(output("output")).isEqualTo("1");
    }

    @Test
    void init_has_nothing_to_install_or_lock_and_provider_meta_is_accepted() throws IOException {
        write("").write("meta.hcl", "terraform {\nprovider_meta \"aws\" { user_agent = [\"m\"] }\n}\n");
        assertThat(project.run(0, "init")).contains("needs no init");
        assertThat(project.directory.resolve(".terraform.lock.hcl")).doesNotExist();
        assertThat(project.run(0, "explain", "terraform_data")).contains("triggers_replace");
        project.run(0, "validate");
    }
}
