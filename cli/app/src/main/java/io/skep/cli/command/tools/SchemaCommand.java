package io.skep.cli.command.tools;

import io.skep.cli.session.ChildCommand;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.view.schema.TopologyJsonSchema;
import io.skep.plans.backends.Backends;
import io.skep.plans.core.config.BlockType;
import java.util.List;
import picocli.CommandLine.Command;

/** Prints a JSON Schema for YAML and JSON topologies. Reads no topology and contacts no host. */
@Command(
        name = "schema",
        description = "Print a JSON Schema for YAML and JSON topologies.",
        footer = {"  skep schema"})
public final class SchemaCommand extends ChildCommand {

    @Override
    public Integer call() {
        List<BlockType> blocks = skep().context().components().get().blocks();
        out().println(TopologyJsonSchema.render(blocks, Backends.types()));
        out().flush();
        return ExitCode.SUCCESS.number();
    }
}
