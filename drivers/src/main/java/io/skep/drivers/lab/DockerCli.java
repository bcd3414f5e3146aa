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
    default String runChecked(DockerCommand command) throws RemoteException, InterruptedException {
        CommandResult result = run(command);
        if (!result.isSuccess()) {
            throw new RemoteException(
                    "docker " + command.args().getFirst() + " failed: " + DockerCli.failureReason(result), false);
        }
        return result.stdout().strip();
    }

    /** Returns a short description of why a command failed. */
    static String failureReason(CommandResult result) {
        String text = (result.stderr().isBlank() ? result.stdout() : result.stderr()).strip();
        String message = text.isEmpty() ? "exit status " + result.exitCode() : text;
        return message.length() <= 300 ? message : "..." + message.substring(message.length() - 300);
    }
}
