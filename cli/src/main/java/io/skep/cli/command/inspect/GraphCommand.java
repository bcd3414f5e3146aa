package io.skep.cli.command.inspect;

import io.skep.cli.components.Components;
import io.skep.cli.context.CommandContext;
import io.skep.cli.context.LoadedTopology;
import io.skep.cli.context.SkepCommand;
import io.skep.cli.context.VariableOptions;
import io.skep.cli.graph.DependencyGraph;
import io.skep.cli.graph.DotRenderer;
import io.skep.cli.graph.MermaidRenderer;
import io.skep.cli.graph.SvgRenderer;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.plan.PlanFile;
import io.skep.plans.hcl.diagnostic.DiagnosticRenderer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Draws what needs what. Looks at no host. */
@Command(
        name = "graph",
        description = "Draw the dependencies of resources or of a plan's steps.",
        footer = {"  skep graph -type=svg", "  skep graph -plan=next.plan"})
public final class GraphCommand implements Callable<Integer> {
    @ParentCommand
    @SuppressWarnings("NullAway.Init") // set by picocli before call()
    private SkepCommand skep;

    @Mixin
    private final VariableOptions variables = new VariableOptions();

    /** The languages of pictures. */
    enum Form {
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
    private Form type;

    @Option(names = "--plan", paramLabel = "FILE", description = "Draw the steps of a saved plan.")
    private @Nullable Path plan;

    @Override
    public Integer call() {
        Optional<DependencyGraph> drawing = plan == null
                ? topology().map(topology -> DependencyGraph.of(topology.resources()))
                : Optional.of(DependencyGraph.of(PlanFile.read(
                        skep.directory().resolve(plan),
                        skep.around().rooms().get().types())));
        drawing.ifPresent(drawn -> skep.around().out().print(text(drawn)));
        skep.around().out().flush();
        return (drawing.isPresent() ? ExitCode.SUCCESS : ExitCode.FAILED).number();
    }

    private String text(DependencyGraph drawing) {
        return switch (type) {
            case dot -> DotRenderer.of(drawing);
            case mermaid -> MermaidRenderer.of(drawing);
            case svg -> SvgRenderer.of(drawing);
        };
    }

    private Optional<Topology> topology() {
        CommandContext around = skep.around();
        Components rooms = around.rooms().get();
        LoadedTopology project = LoadedTopology.read(skep, rooms, variables);
        DiagnosticRenderer text = new DiagnosticRenderer(
                project.sources(), around.terminal().apply(false).paint().ofDiagnostics(), 78);
        project.problems().forEach(each -> around.err().println(text.render(each)));
        return project.topology();
    }
}
