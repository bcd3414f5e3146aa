package io.skep.cli.command.operate;

import io.skep.cli.session.CommandGroup;
import picocli.CommandLine.Command;

/** Groups the subcommands for backing up a swarm and for disaster recovery. */
@Command(
        name = "swarm",
        description = "Back up, restore, unlock or recover the swarm.",
        footer = "  skep swarm backup",
        subcommands = {
            SwarmBackupCommand.class,
            SwarmBackupsCommand.class,
            SwarmRestoreCommand.class,
            SwarmRecoverCommand.class,
            SwarmUnlockCommand.class
        })
public final class SwarmCommand extends CommandGroup {}
