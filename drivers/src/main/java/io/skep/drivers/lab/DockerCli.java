package io.skep.drivers.lab;

import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;

/**
 * Runs docker commands. The lab driver reaches an engine only through this interface. Implementations must be
 * thread-safe.
 */
interface DockerCli {

    /** Runs a command and returns its result. A non-zero exit status does not throw. */
    CommandResult run(DockerCommand command) throws RemoteException, InterruptedException;

    /** Runs a command and returns its stripped standard output. Throws if the command fails. */
    default String need(DockerCommand command) throws RemoteException, InterruptedException {
        CommandResult output = run(command);
        if (!output.ok()) {
            throw new RemoteException(
                    "docker " + command.words().getFirst() + " failed: " + DockerCli.reason(output), false);
        }
        return output.out().strip();
    }

    /** Returns a short description of why a command failed. */
    static String reason(CommandResult output) {
        String said = (output.err().isBlank() ? output.out() : output.err()).strip();
        String last = said.isEmpty() ? "exit status " + output.exit() : said;
        return last.length() <= 300 ? last : "..." + last.substring(last.length() - 300);
    }
}
