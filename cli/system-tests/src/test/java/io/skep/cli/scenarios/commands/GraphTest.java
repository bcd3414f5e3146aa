package io.skep.cli.scenarios.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FakeFleetCli.Result;
import io.skep.cli.scenarios.harness.FakeFleetFixture;
import org.junit.jupiter.api.Test;

/** Tests {@code skep graph}, which renders the dependency graph. */
class GraphTest extends FakeFleetFixture {
    private static final String TOPOLOGY = """
            skep { name = "shop" }
            thing "a" { color = "red" }
            thing "b" {
              from  = thing.a.id
              color = "blue"
            }
            output "first" { value = thing.a.id }
            """;

    GraphTest() {
        super(TOPOLOGY);
    }

    @Test
    void renders_the_topology_as_dot() {
        assertThat(cli.run("graph").out()).isEqualTo("""
                digraph skep {
                  rankdir = "LR";
                  node [shape = rect];
                  "thing.a";
                  "thing.b";
                  "thing.b" -> "thing.a";
                }
                """);
    }

    @Test
    void renders_the_topology_as_mermaid() {
        cli.write(
                "main.hcl", "thing \"a\" {\n  for_each = toset([\"x\"])\n}\nthing \"b\" { depends_on = [thing.a] }\n");

        assertThat(cli.run("graph", "-type=mermaid").out()).isEqualTo("""
                flowchart LR
                  n0["thing.a[#quot;x#quot;]"]
                  n1["thing.b"]
                  n1 --> n0
                """);
    }

    @Test
    void the_svg_has_every_node_and_edge_and_valid_dimensions() {
        String svg = cli.run("graph", "-type=svg").out();

        assertThat(svg).startsWith("<svg xmlns=").endsWith("</svg>\n");
        assertThat(svg).contains(">thing.a</text>", ">thing.b</text>").containsOnlyOnce("marker-end");
        assertThat(svg).doesNotContain("NaN").doesNotContain("width=\"0\"");
    }

    @Test
    void renders_the_steps_of_a_saved_plan() {
        cli.run("plan", "-out=saved");

        String dot = cli.run("graph", "-plan=saved").out();

        assertThat(dot).contains("label =").contains(" -> ");
    }

    @Test
    void does_not_render_an_invalid_topology() {
        cli.write("main.hcl", "thing \"a\" { colour = 1 }\n");

        Result result = cli.expect(1, "graph");
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).contains("colour");
    }
}
