package io.skep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.Playground.Left;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests workspaces, which create several clusters from one topology. */
class WorkspacesTest {
    private static final String TWO = """
            skep { name = "shop" }
            thing "a" { color = "red" }
            thing "b" {
              from  = thing.a.id
              color = "blue"
            }
            output "first" { value = thing.a.id }
            """;

    private Playground here;

    @BeforeEach
    void directory(@TempDir Path directory) {
        here = new Playground(directory).write("main.hcl", TWO);
    }

    @Test
    void each_workspace_has_its_own_state() {
        here.type("apply", "-auto-approve");
        assertThat(here.type("workspace", "new", "staging").out()).isEqualTo("Switched to workspace \"staging\".\n");
        assertThat(here.type("state", "list").out()).isEmpty();
        assertThat(here.type("workspace", "list").out()).isEqualTo("  default\n* staging\n");
        assertThat(here.type("workspace", "show").out()).isEqualTo("staging\n");

        here.type("workspace", "select", "default");

        assertThat(here.type("state", "list").out()).isEqualTo("thing.a\nthing.b\n");
    }

    @Test
    void the_topology_can_read_the_workspace_name() {
        here.environment("SKEP_WORKSPACE", "staging");

        assertThat(here.answering("skep.workspace\n", "console").out()).isEqualTo("\"staging\"\n");
    }

    @Test
    void deleting_a_workspace_with_resources_requires_force() {
        here.type("workspace", "new", "staging");
        here.type("apply", "-auto-approve");
        assertThat(here.type("workspace", "delete", "staging").err()).contains("is the current workspace");
        here.type("workspace", "select", "default");

        Left refused = here.type("workspace", "delete", "staging");
        assertThat(refused.exit()).isEqualTo(1);
        assertThat(refused.err()).contains("still has 2 resources");
        assertThat(here.type("workspace", "delete", "-force", "staging").exit()).isZero();
        assertThat(here.type("workspace", "list").out()).isEqualTo("* default\n");
    }

    @Test
    void invalid_workspace_operations_are_reported() {
        assertThat(here.type("workspace", "select", "none").err()).contains("Workspace \"none\" does not exist");
        assertThat(here.type("workspace", "new", "../up").err()).contains("is not a valid workspace name");
        assertThat(here.type("workspace", "delete", "default").err()).contains("\"default\" cannot be deleted");
        assertThat(here.type("workspace", "select", "-or-create", "made").exit())
                .isZero();
        here.environment("SKEP_WORKSPACE", "other");
        assertThat(here.type("workspace", "select", "default").err()).contains("SKEP_WORKSPACE=other");
    }
}
