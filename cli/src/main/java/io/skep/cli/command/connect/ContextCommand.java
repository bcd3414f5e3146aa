package io.skep.cli.command.connect;

import io.skep.cli.terminal.ExitCode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The family of commands about contexts of the {@code docker} command. */
@Command(
        name = "context",
        description = "Manage Docker contexts for engines with TLS.",
        footer = "  skep context create manager-1",
        subcommands = {ContextCreateCommand.class, ContextRmCommand.class})
public final class ContextCommand implements Callable<Integer> {
    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli before call()
    private CommandSpec spec;

    @Override
    public Integer call() {
        spec.commandLine().usage(spec.commandLine().getErr());
        return ExitCode.FAILED.number();
    }
}
