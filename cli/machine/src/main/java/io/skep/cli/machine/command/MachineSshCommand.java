package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.host.MachineReader;
import io.skep.cli.machine.host.MachineState;
import io.skep.cli.machine.invocation.MachineCommand;
import io.skep.cli.machine.invocation.MachineInvocation;
import io.skep.cli.machine.store.MachineConfig;
import java.util.ArrayList;
import java.util.List;

/** The {@code ssh} command, which opens a shell on a machine or runs one command there. */
public final class MachineSshCommand implements MachineCommand {
    @Override
    public Help help() {
        return new Help(
                "ssh", "Log into or run a command on a machine with SSH.", "Arguments are [machine-name] [command]");
    }

    @Override
    public boolean parsesFlags() {
        return false;
    }

    @Override
    public void run(MachineInvocation invocation) throws InterruptedException {
        MachineConfig machine = invocation.target();
        MachineReader reader = invocation.drivers().reader(machine);
        if (!reader.hasSsh()) {
            throw MachineError.failed("hosts without a driver cannot be reached with SSH");
        }
        if (reader.state(machine) != MachineState.RUNNING) {
            throw MachineError.failed("Error: Cannot run SSH command: Host \"" + machine.name() + "\" is not running");
        }
        List<String> command = new ArrayList<>(List.of("ssh"));
        SshArguments ssh = SshArguments.of(invocation, machine);
        command.addAll(SshArguments.combinedOptions(List.of(ssh)));
        command.add(ssh.destination(""));
        command.addAll(invocation.arguments().positional().stream().skip(1).toList());
        ssh.makeRoom();
        int exitCode = SshArguments.runInteractively(command, "ssh feature");
        if (exitCode != 0) {
            throw MachineError.failed("exit status " + exitCode);
        }
    }
}
