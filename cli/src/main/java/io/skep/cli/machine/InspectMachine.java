package io.skep.cli.machine;

import io.skep.cli.machine.commandline.Flag;
import io.skep.cli.machine.commandline.MachineError;
import io.skep.cli.machine.store.GoJson;
import io.skep.cli.machine.store.Machine;
import io.skep.cli.machine.template.GoTemplate;
import io.skep.cli.machine.template.TemplateError;
import java.util.List;

/** {@code inspect}: all that is recorded of a machine. */
final class InspectMachine implements MachineCommand {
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
    public List<Flag> flags() {
        return List.of(Flag.text("format", "", "Format the output using the given go template.")
                .orLetter("f"));
    }

    @Override
    public void run(Call call) {
        if (call.typed().words().size() > 1) {
            call.help();
            throw MachineError.failed("Error: Expected one machine name as an argument");
        }
        Machine machine = call.target();
        String format = call.typed().text("format");
        try {
            call.out()
                    .println(
                            format.isEmpty()
                                    ? GoJson.document(machine.document())
                                    : GoTemplate.ofDocument(format).text(machine.document()));
        } catch (TemplateError wrong) {
            throw MachineError.failed(wrong.getMessage());
        }
    }
}
