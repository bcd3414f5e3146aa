package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.args.MachineInvocation;
import io.skep.cli.machine.host.MachineLook;
import io.skep.cli.machine.store.MachineConfig;
import java.util.ArrayList;
import java.util.List;

/** The {@code ip}, {@code status} and {@code url} commands, which print one line per machine. */
public record MachinePropertyCommand(String name, String usage, String description) implements MachineCommand {

    @Override
    public void run(MachineInvocation call) {
        List<String> names = call.targets();
        if (names.size() > 1 && !name.equals("ip")) {
            throw MachineError.failed("Error: Expected one machine name as an argument");
        }
        List<MachineConfig> machines = names.stream().map(call::machine).toList();
        List<String> wrong = new ArrayList<>();
        for (MachineConfig machine : machines) {
            try {
                call.out().println(line(call.drivers().of(machine), machine));
            } catch (MachineError error) {
                wrong.add(error.getMessage());
            }
        }
        if (!wrong.isEmpty()) {
            throw MachineError.failed(String.join("\n", wrong));
        }
    }

    private String line(MachineLook driver, MachineConfig machine) {
        return switch (name) {
            case "ip" -> driver.address(machine);
            case "status" -> driver.state(machine).toString();
            default -> driver.url(machine);
        };
    }
}
