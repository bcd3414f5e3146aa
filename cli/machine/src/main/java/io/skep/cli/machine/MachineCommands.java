package io.skep.cli.machine;

import io.skep.cli.machine.command.MachineActiveCommand;
import io.skep.cli.machine.command.MachineConfigCommand;
import io.skep.cli.machine.command.MachineCreateCommand;
import io.skep.cli.machine.command.MachineEnvCommand;
import io.skep.cli.machine.command.MachineInspectCommand;
import io.skep.cli.machine.command.MachineLsCommand;
import io.skep.cli.machine.command.MachineMountCommand;
import io.skep.cli.machine.command.MachinePowerCommand;
import io.skep.cli.machine.command.MachinePropertyCommand;
import io.skep.cli.machine.command.MachineProvisionCommand;
import io.skep.cli.machine.command.MachineRegenerateCertsCommand;
import io.skep.cli.machine.command.MachineRmCommand;
import io.skep.cli.machine.command.MachineScpCommand;
import io.skep.cli.machine.command.MachineSshCommand;
import io.skep.cli.machine.command.MachineUpgradeCommand;
import io.skep.cli.machine.command.MachineVersionCommand;
import io.skep.cli.machine.invocation.MachineCommand;
import java.util.List;
import java.util.Optional;

/** Lists all {@code docker-machine} commands, in the order in which the help shows them. */
final class MachineCommands {
    static final List<MachineCommand> ALL = List.of(
            new MachineActiveCommand(),
            new MachineConfigCommand(),
            new MachineCreateCommand(),
            new MachineEnvCommand(),
            new MachineInspectCommand(),
            new MachinePropertyCommand(
                    "ip", "Get the IP address of a machine", "Argument(s) are one or more machine names."),
            new MachinePowerCommand(MachinePowerCommand.PowerOperation.KILL),
            new MachineLsCommand(),
            new MachineProvisionCommand(),
            new MachineRegenerateCertsCommand(),
            new MachinePowerCommand(MachinePowerCommand.PowerOperation.RESTART),
            new MachineRmCommand(),
            new MachineSshCommand(),
            new MachineScpCommand(),
            new MachineMountCommand(),
            new MachinePowerCommand(MachinePowerCommand.PowerOperation.START),
            new MachinePropertyCommand("status", "Get the status of a machine", "Argument is a machine name."),
            new MachinePowerCommand(MachinePowerCommand.PowerOperation.STOP),
            new MachineUpgradeCommand(),
            new MachinePropertyCommand("url", "Get the URL of a machine", "Argument is a machine name."),
            new MachineVersionCommand());

    private MachineCommands() {}

    static Optional<MachineCommand> find(String name) {
        return ALL.stream().filter(command -> command.name().equals(name)).findFirst();
    }
}
