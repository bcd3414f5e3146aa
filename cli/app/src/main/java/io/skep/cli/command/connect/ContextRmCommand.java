package io.skep.cli.command.connect;

import io.skep.cli.access.TlsEngines;
import io.skep.cli.context.SkepCommand;
import io.skep.cli.session.RootCommand;
import io.skep.cli.terminal.ExitCode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Removes a Docker context that skep created. */
@Command(
        name = "rm",
        description = "Remove a Docker context that skep created.",
        footer = "  skep context rm production")
public final class ContextRmCommand implements Callable<Integer> {
    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli before call()
    private CommandSpec spec;

    @Parameters(paramLabel = "NAME", description = "The name of the context.")
    @SuppressWarnings("NullAway.Init") // set by picocli before call()
    private String name;

    @Override
    public Integer call() {
        SkepCommand skep = RootCommand.of(spec);
        TlsEngines.contexts(skep).remove(name);
        skep.context().out().println("Removed Docker context \"" + name + "\".");
        return ExitCode.SUCCESS.number();
    }
}
