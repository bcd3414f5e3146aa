package io.skep.cli.scenarios.providers;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Calls {@code direxists} of the real provider hashicorp/local, which only a module knows, and under another name. */
@Tag("tools")
class ProviderFunctionsTest {
    private static final String MODULE = """
            terraform {
              required_providers {
                disk = { source = "hashicorp/local" }
              }
            }
            """;

    private ProviderProject project;

    @BeforeEach
    void createProject(@TempDir Path directory) throws IOException {
        project = new ProviderProject(directory, Components.real()).write("""
                module "m" { source = "./m" }
                output "result" { value = jsonencode(module.m.result) }
                """);
    }

    private ProviderProject returning(String expression, String blocks) throws IOException {
        return project.write("m/main.tf", MODULE + blocks + "output \"result\" { value = " + expression + " }\n");
    }

    @Test
    void a_saved_plan_calls_a_function_once_its_argument_is_known() throws IOException {
        returning("[terraform_data.found[*].output, provider::disk::direxists(var.path)]", """
                variable "path" {
                  default = "m"
                  validation {
                    condition     = can(provider::disk::direxists(var.path))
                    error_message = "Not a directory."
                  }
                }
                resource "terraform_data" "name" { input = "none" }
                resource "terraform_data" "found" {
                  count = provider::disk::direxists("m") ? 1 : 0
                  input = [for path in [terraform_data.name.output, "m"] : provider::disk::direxists(path)]
                }
                """)
                .run(0, "plan", "-out=next.plan");
        project.write("m/main.tf", "").apply("next.plan");
        assertThat(project.run(0, "output", "-raw", "result").strip()).isEqualTo("[[[false,true]],true]");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "provider::local::direxists(1) | The module has no provider \"local\"",
                "provider::disk::exists(1) | hashicorp/local 2.9.0 has no function \"exists\"",
                "provider::disk::direxists() | The first missing argument is \"path\"",
                "provider::disk::direxists([]) | \"path\" must be of type string",
                "provider::disk::direxists(null) | \"path\" is required",
                "provider::disk::direxists(\"main.hcl\") | not a directory",
                "templatefile(\"template\", {}) | A template cannot call"
            })
    void validate_reports_a_bad_call(String call, String message) throws IOException {
        project.write("template", "${provider::disk::direxists(\"m\")}");
        assertThat(returning(call, "").run(1, "validate")).contains(message);
    }

    @Test
    void can_does_not_hide_a_missing_provider() throws IOException {
        project.environment.remove("SKEP_PLUGIN_DIR");
        assertThat(returning("can(provider::disk::direxists(\"m\"))", "").run(1, "plan"))
                .contains("hashicorp/local is not installed", "init");
    }
}
