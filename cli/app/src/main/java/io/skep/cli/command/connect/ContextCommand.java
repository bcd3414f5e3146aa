package io.skep.cli.command.connect;

import io.skep.cli.session.CommandGroup;
import picocli.CommandLine.Command;

/** Groups the subcommands that manage Docker CLI contexts. */
@Command(
        name = "context",
        description = "Manage Docker contexts for engines with TLS.",
        footer = "  skep context create manager-1",
        subcommands = {ContextCreateCommand.class, ContextRmCommand.class})
public final class ContextCommand extends CommandGroup {}
