package io.skep.cli.session;

import io.skep.cli.terminal.ExitCode;

/** A command that only groups subcommands. Without one, it prints its usage and fails. */
public abstract class CommandGroup extends ChildCommand {
    @Override
    public Integer call() {
        spec.commandLine().usage(spec.commandLine().getErr());
        return ExitCode.FAILED.number();
    }
}
