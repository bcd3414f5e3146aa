package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.invocation.MachineInvocation;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.plans.failure.UserError;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** The {@code rm} command, which destroys a machine and deletes its files from the store. */
final class MachineRmCommand {

    private MachineRmCommand() {}

    static void run(MachineInvocation invocation) throws InterruptedException {
        List<String> names = invocation.arguments().positional();
        if (names.isEmpty()) {
            invocation.printHelp();
            throw MachineError.failed("Error: Expected to get one or more machine names as arguments");
        }
        boolean force = invocation.arguments().bool("force");
        invocation.announce("About to remove " + String.join(", ", names));
        invocation.err().println("WARNING: This action will delete both local reference and remote instance.");
        if (!force && !invocation.arguments().bool("y") && !invocation.confirm("Are you sure?")) {
            return;
        }
        List<String> errors = new ArrayList<>();
        for (String name : names) {
            remove(invocation, name, force, errors);
        }
        if (!errors.isEmpty() && !force) {
            throw MachineError.failed(String.join("\n", errors));
        }
        errors.forEach(invocation.err()::println);
    }

    private static void remove(MachineInvocation invocation, String name, boolean force, List<String> errors) {
        boolean removed = false;
        try {
            MachineConfig machine = invocation.modifiableMachine(name);
            invocation.drivers().lifecycle(machine).remove();
            removed = true;
        } catch (MachineError | UserError error) {
            errors.add("Error removing host \"" + name + "\": " + error.getMessage());
        }
        if (!removed && !force) {
            return;
        }
        if (!invocation.store().exists(name)) {
            errors.add("Can't remove \"" + name + "\"");
            return;
        }
        try {
            invocation.store().remove(name);
            invocation.out().println("Successfully removed " + name);
        } catch (UncheckedIOException e) {
            errors.add("Can't remove \"" + name + "\": " + e.getCause());
        }
    }
}
