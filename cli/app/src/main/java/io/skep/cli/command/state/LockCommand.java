package io.skep.cli.command.state;

import io.skep.cli.session.CommandGroup;
import picocli.CommandLine.Command;

/** Groups the subcommands for the state lock. */
@Command(
        name = "lock",
        description = "Inspect the lock on the state.",
        footer = "  skep lock show",
        subcommands = {LockShowCommand.class})
public final class LockCommand extends CommandGroup {}
