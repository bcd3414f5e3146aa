package io.skep.cli.command.state;

import io.skep.cli.session.CommandGroup;
import picocli.CommandLine.Command;

/** Groups the subcommands that inspect and modify the state. */
@Command(
        name = "state",
        description = "Inspect and modify the state.",
        footer = "  skep state list",
        subcommands = {
            StateListCommand.class,
            StateShowCommand.class,
            StateMvCommand.class,
            StateRmCommand.class,
            StatePullCommand.class,
            StatePushCommand.class,
            StateGenerationsCommand.class,
            StateRekeyCommand.class,
            StateMigrateCommand.class
        })
public final class StateCommand extends CommandGroup {}
