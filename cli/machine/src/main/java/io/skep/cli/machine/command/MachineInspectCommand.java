package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.args.MachineFlag;
import io.skep.cli.machine.invocation.MachineCommand;
import io.skep.cli.machine.invocation.MachineInvocation;
import io.skep.cli.machine.store.GoJson;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.cli.machine.template.GoTemplate;
import io.skep.cli.machine.template.GoTemplateException;
import java.util.List;

/** The {@code inspect} command, which prints a machine's stored config. */
public final class MachineInspectCommand implements MachineCommand {
    @Override
    public Help help() {
        return new Help("inspect", "Inspect information about a machine", "Argument is a machine name.");
    }

    @Override
    public List<MachineFlag> flags() {
        return List.of(MachineFlag.text("format", "", "Format the output using the given go template.")
                .withShortName("f"));
    }

    @Override
    public void run(MachineInvocation invocation) {
        if (invocation.arguments().positional().size() > 1) {
            invocation.printHelp();
            throw MachineError.failed("Error: Expected one machine name as an argument");
        }
        MachineConfig machine = invocation.target();
        String format = invocation.arguments().text("format");
        try {
            invocation
                    .out()
                    .println(
                            format.isEmpty()
                                    ? GoJson.pretty(machine.document())
                                    : GoTemplate.parseLenient(format).render(machine.document()));
        } catch (GoTemplateException e) {
            throw MachineError.failed(e.getMessage());
        }
    }
}
