package io.skep.cli.machine;

import io.skep.cli.machine.commandline.Flag;
import io.skep.cli.machine.commandline.MachineError;
import io.skep.cli.machine.host.MachineState;
import java.util.List;

/** {@code active}: the machine that DOCKER_HOST leads to. */
final class ActiveMachine implements MachineCommand {
    @Override
    public String name() {
        return "active";
    }

    @Override
    public String usage() {
        return "Print which machine is active";
    }

    @Override
    public List<Flag> flags() {
        return List.of(
                Flag.number("timeout", 10, "Timeout in seconds, default to 10s").orLetter("t"));
    }

    @Override
    public void run(Call call) throws InterruptedException {
        if (!call.typed().words().isEmpty()) {
            throw MachineError.failed("Error: Too many arguments given");
        }
        List<ListedMachine> machines = Listing.of(call).asked(call, call.typed().number("timeout"));
        String name = machines.stream()
                .filter(each -> each.activeHost() || each.activeSwarm())
                .map(ListedMachine::name)
                .findFirst()
                .orElseThrow(() -> MachineError.failed(
                        machines.stream().anyMatch(each -> each.state() == MachineState.TIMEOUT)
                                ? "Error getting active host: timeout"
                                : "No active host found"));
        call.out().println(name);
    }
}
