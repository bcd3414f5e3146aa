package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.args.MachineFlag;
import io.skep.cli.machine.args.MachineInvocation;
import io.skep.cli.machine.store.GoJson;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.cli.machine.template.GoTemplate;
import io.skep.cli.machine.template.GoTemplateException;
import java.util.List;

/** The {@code inspect} command, which prints a machine's stored config. */
public final class MachineInspectCommand implements MachineCommand {
    @Override
    public String name() {
        return "inspect";
    }

    @Override
    public String usage() {
        return "Inspect information about a machine";
    }

    @Override
    public String description() {
        return "Argument is a machine name.";
    }

    @Override
    public List<MachineFlag> flags() {
        return List.of(MachineFlag.text("format", "", "Format the output using the given go template.")
                .orLetter("f"));
    }

    @Override
    public void run(MachineInvocation call) {
        if (call.typed().words().size() > 1) {
            call.help();
            throw MachineError.failed("Error: Expected one machine name as an argument");
        }
        MachineConfig machine = call.target();
        String format = call.typed().text("format");
        try {
            call.out()
                    .println(
                            format.isEmpty()
                                    ? GoJson.document(machine.document())
                                    : GoTemplate.ofDocument(format).text(machine.document()));
        } catch (GoTemplateException wrong) {
            throw MachineError.failed(wrong.getMessage());
        }
    }
}
