package io.skep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.Playground.Left;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that Terraform's commands, flags and variables either work or produce a hint about the skep equivalent. */
class TerraformHintsTest {

    private Playground here;

    @BeforeEach
    void directory(@TempDir Path directory) {
        here = new Playground(directory).write("main.hcl", "thing \"a\" { color = \"red\" }\n");
    }

    @ParameterizedTest
    @CsvSource({
        "taint thing.a, apply -replace=ADDRESS",
        "untaint thing.a, never marks",
        "refresh, apply -refresh-only",
        "providers, drivers",
        "init -backend-config=prod.hcl, skep { state",
        "init -migrate-state, state migrate",
        "init -input=false, needs no init",
        "plan -state=old.tfstate, workspace new",
        "state rm -backup=x thing.a, state generations",
        "state replace-provider a b, drivers",
        "destroy -force, -auto-approve"
    })
    void an_unsupported_command_or_flag_gets_a_hint(String typed, String advice) {
        Left left = here.type(typed.split(" ", -1));

        assertThat(left.exit()).isEqualTo(1);
        assertThat(left.err()).contains(advice);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "init",
                "init -no-color",
                "output -no-color",
                "state list -no-color",
                "workspace list -no-color",
                "validate -compact-warnings",
                "apply -compact-warnings -auto-approve"
            })
    void common_arguments_work(String typed) {
        Left left = here.type(typed.split(" ", -1));

        assertThat(left.exit()).as(left.err()).isZero();
    }

    @Test
    void compact_warnings_have_no_details() {
        here.write(
                "check.hcl",
                "check \"c\" {\n assert {\n condition = thing.a.color == \"blue\"\n error_message = \"It is not blue.\"\n}\n}\n");

        assertThat(here.type("plan").out()).contains("Warning:", "It is not blue.");
        assertThat(here.type("plan", "-compact-warnings").out())
                .contains("Warning:")
                .doesNotContain("It is not blue.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"WORKSPACE", "VAR_size", "CLI_ARGS", "CLI_ARGS_plan"})
    void an_ignored_environment_variable_is_reported_until_its_counterpart_is_set(String name) {
        here.environment("TF_" + name, "canary");
        assertThat(here.type("plan").err())
                .contains("ignores TF_" + name, "SKEP_" + name)
                .doesNotContain("canary");

        here.environment("SKEP_" + name, name.startsWith("CLI") ? "-no-color" : "staging");
        assertThat(here.type("plan").err()).isEmpty();
    }

    @Test
    void a_terraform_block_gets_a_hint() {
        here.write("backend.hcl", "terraform {}\n");

        assertThat(here.type("plan").err()).contains("Settings go in skep");
    }

    @Test
    void a_variable_file_that_only_terraform_loads_is_reported_until_it_is_passed() {
        here.write("size.hcl", "variable \"size\" { default = 1 }\n").write("terraform.tfvars", "size = 2\n");

        assertThat(here.type("plan").out()).contains("terraform.tfvars", "skep.skepvars");
        assertThat(here.type("plan", "-var-file=terraform.tfvars").out()).doesNotContain("Warning");
    }
}
