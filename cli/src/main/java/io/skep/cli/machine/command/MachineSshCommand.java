package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.args.MachineInvocation;
import io.skep.cli.machine.host.MachineLook;
import io.skep.cli.machine.host.MachineState;
import io.skep.cli.machine.store.MachineConfig;
import java.util.ArrayList;
import java.util.List;

/** The {@code ssh} command, which opens a shell on a machine or runs one command there. */
public final class MachineSshCommand implements MachineCommand {
    @Override
    public String name() {
        return "ssh";
    }

    @Override
    public String usage() {
        return "Log into or run a command on a machine with SSH.";
    }

    @Override
    public String description() {
        return "Arguments are [machine-name] [command]";
    }

    @Override
    public boolean readsFlags() {
        return false;
    }

    @Override
    public void run(MachineInvocation call) throws InterruptedException {
        MachineConfig machine = call.target();
        MachineLook driver = call.drivers().of(machine);
        if (!driver.reached()) {
            throw MachineError.failed("hosts without a driver cannot be reached with SSH");
        }
        if (driver.state(machine) != MachineState.RUNNING) {
            throw MachineError.failed("Error: Cannot run SSH command: Host \"" + machine.name() + "\" is not running");
        }
        List<String> words = new ArrayList<>(List.of("ssh"));
        SshArguments way = SshArguments.of(call, machine);
        words.addAll(SshArguments.options(List.of(way)));
        words.add(way.destination(""));
        words.addAll(call.typed().words().stream().skip(1).toList());
        int code = InteractiveProcess.run(words, "ssh feature");
        if (code != 0) {
            throw MachineError.failed("exit status " + code);
        }
    }
}
