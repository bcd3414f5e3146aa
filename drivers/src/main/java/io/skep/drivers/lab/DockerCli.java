package io.skep.drivers.lab;

import io.skep.drivers.DriverUnavailableException;
import io.skep.drivers.support.ToolCommand;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import java.io.IOException;

/**
 * Runs docker commands. The lab driver reaches an engine only through this interface. Implementations must be
 * thread-safe.
 */
interface DockerCli {

    /** Runs a command and returns its result. A non-zero exit status does not throw. */
    CommandResult run(ToolCommand command) throws RemoteException, InterruptedException;

    /** Runs a command and returns its stripped standard output. Throws if the command fails. */
    default String runChecked(ToolCommand command) throws RemoteException, InterruptedException {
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

    /**
     * Runs this machine's docker CLI, which selects the engine in its usual ways: DOCKER_HOST, contexts, TLS and ssh://.
     */
    final class Installed implements DockerCli {

        @Override
        public CommandResult run(ToolCommand command) throws RemoteException, InterruptedException {
            try {
                return command.run(command.program());
            } catch (IOException e) {
                throw new DriverUnavailableException("Cannot run the docker command (" + e.getMessage()
                        + "). To install it, run: sudo apt-get install docker.io");
            }
        }
    }
}
