package io.skep.cli.command.tools;

import io.skep.cli.context.SkepCommand;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.view.schema.TopologyJsonSchema;
import io.skep.plans.backends.Backends;
import io.skep.plans.core.config.BlockType;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParentCommand;

/** Prints a JSON Schema for YAML and JSON topologies. Reads no topology and contacts no host. */
@Command(
        name = "schema",
        description = "Print a JSON Schema for YAML and JSON topologies.",
        footer = {"  skep schema"})
public final class SchemaCommand implements Callable<Integer> {

    @ParentCommand
    @SuppressWarnings("NullAway.Init") // set by picocli before call()
    private SkepCommand skep;

    @Override
    public Integer call() {
        List<BlockType> blocks = skep.context().components().get().blocks();
        skep.context().out().println(TopologyJsonSchema.render(blocks, Backends.types()));
        skep.context().out().flush();
        return ExitCode.SUCCESS.number();
    }
}
