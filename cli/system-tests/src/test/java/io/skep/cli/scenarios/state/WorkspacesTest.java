package io.skep.cli.scenarios.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FakeFleetCli.Result;
import io.skep.cli.scenarios.harness.FakeFleetFixture;
import org.junit.jupiter.api.Test;

/** Tests workspaces, which create several clusters from one topology. */
class WorkspacesTest extends FakeFleetFixture {
    private static final String TOPOLOGY = """
            skep { name = "shop" }
            thing "a" { color = "red" }
            thing "b" {
              from  = thing.a.id
              color = "blue"
            }
            output "first" { value = thing.a.id }
            """;

    WorkspacesTest() {
        super(TOPOLOGY);
    }

    @Test
    void each_workspace_has_its_own_state() {
        cli.run("apply", "-auto-approve");
        assertThat(cli.run("workspace", "new", "staging").out()).isEqualTo("Switched to workspace \"staging\".\n");
        assertThat(cli.run("state", "list").out()).isEmpty();
        assertThat(cli.run("workspace", "list").out()).isEqualTo("  default\n* staging\n");
        assertThat(cli.run("workspace", "show").out()).isEqualTo("staging\n");

        cli.run("workspace", "select", "default");

        assertThat(cli.run("state", "list").out()).isEqualTo("thing.a\nthing.b\n");
    }

    @Test
    void the_topology_can_read_the_workspace_name() {
        cli.setEnvironment("SKEP_WORKSPACE", "staging");
        cli.expect(0, "workspace", "select", "-or-create", "staging");

        assertThat(cli.runWithInput("skep.workspace\n", "console").out()).isEqualTo("\"staging\"\n");
    }

    @Test
    void deleting_a_workspace_with_resources_requires_force() {
        cli.run("workspace", "new", "staging");
        cli.run("apply", "-auto-approve");
        assertThat(cli.run("workspace", "delete", "staging").err()).contains("is the current workspace");
        cli.run("workspace", "select", "default");

        Result refused = cli.expect(1, "workspace", "delete", "staging");
        assertThat(refused.err()).contains("still has 2 resources");
        assertThat(cli.run("workspace", "delete", "-force", "staging").exit()).isZero();
        assertThat(cli.run("workspace", "list").out()).isEqualTo("* default\n");
    }

    @Test
    void invalid_workspace_operations_are_reported() {
        assertThat(cli.run("workspace", "select", "none").err()).contains("Workspace \"none\" does not exist");
        assertThat(cli.run("workspace", "new", "../up").err()).contains("is not a valid workspace name");
        assertThat(cli.run("workspace", "delete", "default").err()).contains("\"default\" cannot be deleted");
        assertThat(cli.run("workspace", "select", "-or-create", "made").exit()).isZero();
        cli.setEnvironment("SKEP_WORKSPACE", "other");
        assertThat(cli.run("workspace", "select", "default").err()).contains("SKEP_WORKSPACE=other");
    }
}
