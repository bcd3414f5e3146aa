package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.host.MachineReader;
import io.skep.cli.machine.invocation.MachineCommand;
import io.skep.cli.machine.invocation.MachineInvocation;
import io.skep.cli.machine.store.MachineConfig;
import java.util.ArrayList;
import java.util.List;

/** The {@code ip}, {@code status} and {@code url} commands, which print one line per machine. */
public record MachinePropertyCommand(Help help) implements MachineCommand {

    @Override
    public void run(MachineInvocation invocation) {
        List<String> names = invocation.targetNames();
        if (names.size() > 1 && !help.name().equals("ip")) {
            throw MachineError.failed("Error: Expected one machine name as an argument");
        }
        List<MachineConfig> machines = names.stream().map(invocation::machine).toList();
        List<String> errors = new ArrayList<>();
        for (MachineConfig machine : machines) {
            try {
                invocation.out().println(readProperty(invocation.drivers().reader(machine), machine));
            } catch (MachineError error) {
                errors.add(error.getMessage());
            }
        }
        if (!errors.isEmpty()) {
            throw MachineError.failed(String.join("\n", errors));
        }
    }

    private String readProperty(MachineReader reader, MachineConfig machine) {
        return switch (help.name()) {
            case "ip" -> reader.address(machine);
            case "status" -> reader.state(machine).toString();
            default -> reader.url(machine);
        };
    }
}
