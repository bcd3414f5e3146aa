package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.args.MachineFlag;
import io.skep.cli.machine.host.MachineState;
import io.skep.cli.machine.invocation.MachineCommand;
import io.skep.cli.machine.invocation.MachineInvocation;
import java.util.List;

/** The {@code active} command, which prints the machine that {@code DOCKER_HOST} points to. */
public final class MachineActiveCommand implements MachineCommand {
    @Override
    public Help help() {
        return new Help("active", "Print which machine is active", "");
    }

    @Override
    public List<MachineFlag> flags() {
        return List.of(MachineFlag.number("timeout", 10, "Timeout in seconds, default to 10s")
                .withShortName("t"));
    }

    @Override
    public void run(MachineInvocation invocation) throws InterruptedException {
        if (!invocation.arguments().positional().isEmpty()) {
            throw MachineError.failed("Error: Too many arguments given");
        }
        List<MachineRow> rows = MachineInventory.load(invocation)
                .query(invocation, invocation.arguments().number("timeout"));
        String name = rows.stream()
                .filter(row -> row.activeHost() || row.activeSwarm())
                .map(MachineRow::name)
                .findFirst()
                .orElseThrow(() -> MachineError.failed(
                        rows.stream().anyMatch(row -> row.state() == MachineState.TIMEOUT)
                                ? "Error getting active host: timeout"
                                : "No active host found"));
        invocation.out().println(name);
    }
}
