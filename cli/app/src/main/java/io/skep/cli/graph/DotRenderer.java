package io.skep.cli.graph;

import io.skep.plans.core.graph.DependencyGraph;

/** Renders a dependency graph in Graphviz's DOT language, as input for {@code dot -Tsvg}. */
public final class DotRenderer {
    private DotRenderer() {}

    /** Returns the DOT source, ending with a newline. */
    public static String render(DependencyGraph graph) {
        StringBuilder out = new StringBuilder("digraph skep {\n  rankdir = \"LR\";\n  node [shape = rect];\n");
        graph.nodes()
                .forEach((id, label) -> out.append("  ")
                        .append(quote(id))
                        .append(label.equals(id) ? "" : " [label = " + quote(label) + "]")
                        .append(";\n"));
        graph.edges()
                .forEach(edge -> out.append("  ")
                        .append(quote(edge.from()))
                        .append(" -> ")
                        .append(quote(edge.to()))
                        .append(";\n"));
        return out.append("}\n").toString();
    }

    private static String quote(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
