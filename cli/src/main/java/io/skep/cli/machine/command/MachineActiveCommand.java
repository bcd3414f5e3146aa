package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.args.MachineFlag;
import io.skep.cli.machine.args.MachineInvocation;
import io.skep.cli.machine.host.MachineState;
import java.util.List;

/** The {@code active} command, which prints the machine that {@code DOCKER_HOST} points to. */
public final class MachineActiveCommand implements MachineCommand {
    @Override
    public String name() {
        return "active";
    }

    @Override
    public String usage() {
        return "Print which machine is active";
    }

    @Override
    public List<MachineFlag> flags() {
        return List.of(
                MachineFlag.number("timeout", 10, "Timeout in seconds, default to 10s").orLetter("t"));
    }

    @Override
    public void run(MachineInvocation call) throws InterruptedException {
        if (!call.typed().words().isEmpty()) {
            throw MachineError.failed("Error: Too many arguments given");
        }
        List<MachineRow> machines = MachineInventory.of(call).asked(call, call.typed().number("timeout"));
        String name = machines.stream()
                .filter(each -> each.activeHost() || each.activeSwarm())
                .map(MachineRow::name)
                .findFirst()
                .orElseThrow(() -> MachineError.failed(
                        machines.stream().anyMatch(each -> each.state() == MachineState.TIMEOUT)
                                ? "Error getting active host: timeout"
                                : "No active host found"));
        call.out().println(name);
    }
}
