package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineError;
import java.io.IOException;
import java.util.List;

/** A program of this machine that takes over the terminal. */
final class InteractiveProcess {
    private InteractiveProcess() {}

    /** Runs it to its end and gives its exit code; fails where it is not installed. */
    static int run(List<String> words, String why) throws InterruptedException {
        try {
            return new ProcessBuilder(words).inheritIO().start().waitFor();
        } catch (IOException missing) {
            throw MachineError.failed(
                    "You must have a copy of the " + words.getFirst() + " binary locally to use the " + why);
        }
    }
}
