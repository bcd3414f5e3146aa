package io.skep.cli.graph;

import io.skep.plans.core.graph.DependencyGraph;
import java.util.HashMap;
import java.util.Map;

/** Renders a dependency graph as a Mermaid flowchart, which documentation sites display as a diagram. */
public final class MermaidRenderer {
    private MermaidRenderer() {}

    /** Returns the Mermaid source, ending with a newline. */
    public static String render(DependencyGraph graph) {
        StringBuilder out = new StringBuilder("flowchart LR\n");
        Map<String, String> names = new HashMap<>();
        graph.nodes().forEach((id, text) -> {
            String name = "n" + names.size();
            names.put(id, name);
            out.append("  ").append(name).append("[\"").append(escape(text)).append("\"]\n");
        });
        graph.edges()
                .forEach(edge -> out.append("  ")
                        .append(names.get(edge.from()))
                        .append(" --> ")
                        .append(names.get(edge.to()))
                        .append('\n'));
        return out.toString();
    }

    private static String escape(String text) {
        return text.replace("#", "#35;")
                .replace("\"", "#quot;")
                .replace("<", "#lt;")
                .replace(">", "#gt;");
    }
}
