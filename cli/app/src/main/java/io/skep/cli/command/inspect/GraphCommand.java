package io.skep.cli.command.inspect;

import io.skep.cli.graph.DotRenderer;
import io.skep.cli.graph.MermaidRenderer;
import io.skep.cli.graph.SvgRenderer;
import io.skep.cli.session.EvaluatingCommand;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.graph.DependencyGraph;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints the dependency graph of a topology or a saved plan. Contacts no host. */
@Command(
        name = "graph",
        description = "Print the dependency graph of resources or plan steps.",
        footer = {"  skep graph -type=svg", "  skep graph -plan=next.plan"})
public final class GraphCommand extends EvaluatingCommand {

    /** The output formats. */
    enum GraphFormat {
        dot,
        mermaid,
        svg
    }

    @Option(
            names = "--type",
            defaultValue = "dot",
            paramLabel = "dot|mermaid|svg",
            description = "The output format. Default: dot.")
    @SuppressWarnings("NullAway.Init") // set by picocli before call()
    private GraphFormat type;

    @Option(names = "--plan", paramLabel = "FILE", description = "Graph the steps of a saved plan.")
    private @Nullable Path plan;

    @Override
    public Integer call() {
        Optional<DependencyGraph> graph = plan == null
                ? loadTopology().map(topology -> DependencyGraph.of(topology.resources()))
                : Optional.of(DependencyGraph.of(skep().readPlan(plan)));
        graph.ifPresent(found -> out().print(render(found)));
        out().flush();
        return (graph.isPresent() ? ExitCode.SUCCESS : ExitCode.FAILED).number();
    }

    private String render(DependencyGraph graph) {
        return switch (type) {
            case dot -> DotRenderer.render(graph);
            case mermaid -> MermaidRenderer.render(graph);
            case svg -> SvgRenderer.render(graph);
        };
    }
}
