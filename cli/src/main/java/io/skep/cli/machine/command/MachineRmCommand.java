package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.args.MachineFlag;
import io.skep.cli.machine.args.MachineInvocation;
import io.skep.cli.machine.args.YesNoPrompt;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.plans.failure.UserError;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** The {@code rm} command, which destroys a machine and deletes its files from the store. */
public final class MachineRmCommand implements MachineCommand {
    @Override
    public String name() {
        return "rm";
    }

    @Override
    public String usage() {
        return "Remove a machine";
    }

    @Override
    public String description() {
        return "Argument(s) are one or more machine names.";
    }

    @Override
    public List<MachineFlag> flags() {
        return List.of(
                MachineFlag.truth(
                                "force",
                                "Remove local configuration even if machine cannot be removed, also implies an automatic"
                                        + " yes (`-y`)")
                        .orLetter("f"),
                MachineFlag.truth(
                        "y",
                        "Assumes automatic yes to proceed with remove, without prompting further user confirmation"));
    }

    @Override
    public void run(MachineInvocation call) throws InterruptedException {
        List<String> names = call.typed().words();
        if (names.isEmpty()) {
            call.help();
            throw MachineError.failed("Error: Expected to get one or more machine names as arguments");
        }
        boolean force = call.typed().truth("force");
        call.out().println("About to remove " + String.join(", ", names));
        call.out().flush();
        call.err().println("WARNING: This action will delete both local reference and remote instance.");
        if (!force && !call.typed().truth("y") && !YesNoPrompt.given(call, "Are you sure?")) {
            return;
        }
        List<String> wrong = new ArrayList<>();
        for (String name : names) {
            remove(call, name, force, wrong);
        }
        if (!wrong.isEmpty() && !force) {
            throw MachineError.failed(String.join("\n", wrong));
        }
        wrong.forEach(call.err()::println);
    }

    private static void remove(MachineInvocation call, String name, boolean force, List<String> wrong) {
        boolean removed = false;
        try {
            MachineConfig machine = call.own(name);
            call.drivers().lifecycle(machine).remove();
            removed = true;
        } catch (MachineError | UserError error) {
            wrong.add("Error removing host \"" + name + "\": " + error.getMessage());
        }
        if (!removed && !force) {
            return;
        }
        if (!call.store().exists(name)) {
            wrong.add("Can't remove \"" + name + "\"");
            return;
        }
        try {
            call.store().remove(name);
            call.out().println("Successfully removed " + name);
        } catch (UncheckedIOException kept) {
            wrong.add("Can't remove \"" + name + "\": " + kept.getCause());
        }
    }
}
