package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineError;
import java.io.IOException;
import java.util.List;

/** Runs a local program that takes over the terminal. */
final class InteractiveProcess {
    private InteractiveProcess() {}

    /**
     * Runs the program until it exits and returns its exit code. Fails if the program is not installed.
     *
     * @param feature the feature that needs the program, for the error message
     */
    static int run(List<String> command, String feature) throws InterruptedException {
        try {
            return new ProcessBuilder(command).inheritIO().start().waitFor();
        } catch (IOException e) {
            throw MachineError.failed(
                    "You must have a copy of the " + command.getFirst() + " binary locally to use the " + feature);
        }
    }
}
