package io.skep.cli.scenarios.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how commands choose and name their workspace, and that those which work from the state need no variables. */
@Tag("long")
class WorkspaceCommandsTest extends TwoWorkspacesFixture {
    @Test
    void the_flag_stands_before_or_after_any_command_and_beats_the_environment() {
        succeed("apply", "-auto-approve", STAGING);
        skep = skep.with(Map.of("SKEP_WORKSPACE", "production"));

        assertThat(succeed(STAGING, "output", "site")).contains("staging.example");
        assertThat(succeed("-workspace", "staging", "ps")).contains("shop_web");
        assertThat(succeed("state", STAGING, "list")).contains("host.a");
        assertThat(succeed("state", "list", STAGING)).contains("host.a");
        assertThat(succeed("status", "-json", STAGING)).contains("\"workspace\":\"staging\"");
        assertThat(succeed("state", "list")).isEmpty();
        assertThat(output(1, "ps", STAGING, PRODUCTION)).contains("works in one workspace");
    }

    @Test
    void plans_questions_and_suggested_commands_name_the_workspace() throws IOException {
        assertThat(succeed("plan", "-out=next.plan", STAGING))
                .contains("Workspace: staging\nPlan: ", STAGING + " apply next.plan");
        assertThat(succeed("show", "next.plan")).contains("Workspace: staging");
        assertThat(declined("apply", STAGING)).contains("actions in workspace \"staging\"?");
        assertThat(unwrappedOutput(1, "ssh", "a", PRODUCTION)).contains("`skep " + PRODUCTION + " apply`");
        succeed("apply", "-auto-approve", STAGING);
        replace("compose.yaml", "web:1", "web:2");
        succeed("apply", "-auto-approve", STAGING);

        assertThat(succeed("plan", STAGING)).contains("Workspace: staging\nNo changes.");
        assertThat(succeed("status", STAGING)).contains("Workspace: staging");
        assertThat(declined("destroy", STAGING)).contains("in workspace \"staging\"?");
        assertThat(declined("rollback", "shop", STAGING)).contains("Workspace: staging", "in workspace \"staging\"?");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "plan",
                "apply -auto-approve",
                "status",
                "ps",
                "history",
                "state list",
                "rollback shop",
                "validate",
                "test"
            })
    void a_mistyped_workspace_is_no_new_cluster(String command) {
        String[] advice = {"Did you mean \"production\"?", "workspace new prodution"};

        assertThat(unwrappedOutput(1, (command + " -workspace=prodution").split(" ")))
                .contains(advice);
        skep = skep.with(Map.of("SKEP_WORKSPACE", "prodution"));
        assertThat(unwrappedOutput(1, command.split(" "))).contains(advice);
        assertThat(directory.resolve(".skep/workspaces/prodution")).doesNotExist();
    }

    @Test
    void commands_that_work_from_the_state_need_no_variables() throws IOException {
        edit("swarm {}", """
                swarm {}
                policy "zone" {
                  condition     = var.zone != ""
                  error_message = "No zone."
                }
                """);
        replace("compose.yaml", "$DB", "\"${DB:?}\"");
        succeed("apply", "-auto-approve", STAGING);
        replace("compose.yaml", "web:1", "web:2");
        succeed("apply", "-auto-approve", STAGING);
        for (String file : List.of("staging.skepvars", ".env", ".env.staging")) {
            delete(file);
        }

        for (String command : List.of(
                "ps",
                "logs web",
                "history",
                "releases",
                "volume list",
                "restart -service=web -auto-approve",
                "rollback shop -auto-approve",
                "activate a")) {
            assertThat(output(0, (STAGING + " " + command).split(" ")))
                    .as(command)
                    .doesNotContain("Warning", "canary");
        }
        assertThat(succeed("ps", STAGING)).contains("web:1");
        assertThat(output(0, "status", STAGING)).containsOnlyOnce("variable-not-set");
    }

    @Test
    void a_hook_that_needs_a_missing_secret_stops_its_command_before_the_first_step() throws IOException {
        edit("swarm {}", """
                swarm {}
                variable "token" { sensitive = true }
                hook "tell" {
                  on    = ["before_drain"]
                  local = ["sh", "-c", "echo $SKEP_WORKSPACE > told"]
                  environment = { TOKEN = var.token }
                }
                """);
        succeed("apply", "-auto-approve", STAGING, "-var=token=canary");
        delete("staging.skepvars");

        assertThat(output(1, "drain", "a", "-force", "-auto-approve", STAGING))
                .contains("\"token\"")
                .doesNotContain("zone");

        succeed("drain", "a", "-force", "-auto-approve", STAGING, "-var=token=canary");
        assertThat(directory.resolve("told")).hasContent("staging");
    }

    @Test
    void a_program_is_told_the_workspace() throws IOException {
        edit("value = var.site", "value = nonsensitive(program(\"printenv\", \"SKEP_WORKSPACE\"))");

        assertThat(succeed("plan", STAGING)).contains("site = \"staging\"");
    }

    @Test
    void unset_variables_point_to_the_workspace_and_its_file() throws IOException {
        delete("staging.skepvars");

        assertThat(unwrappedOutput(1, "plan")).contains("(production, staging), pass -workspace=NAME");
        assertThat(unwrappedOutput(1, "plan", STAGING)).contains("own in staging.skepvars");
    }

    @Test
    void only_the_variable_that_the_key_needs_is_named() throws IOException {
        edit("skep { name = \"shop\" }", """
                variable "phrase" { sensitive = true }
                skep {
                  name = "shop"
                  state {
                    encryption { passphrase = var.phrase }
                  }
                }
                """);
        replace("staging.skepvars", "zone", "phrase = \"a long passphrase for the state\"\nzone");
        succeed("plan", "-out=next.plan", STAGING);
        succeed("apply", "next.plan", STAGING);
        delete("staging.skepvars");

        assertThat(output(1, "ps", STAGING)).contains("\"phrase\"").doesNotContain("zone");
    }
}
