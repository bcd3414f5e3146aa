package io.skep.drivers.qemu;

import io.skep.drivers.support.ToolCommand;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Runs QEMU's programs and sends commands to running machines. The driver reaches QEMU only through this interface.
 * Implementations must be thread-safe.
 */
interface Qemu {

    /** Runs a command and returns its result. A non-zero exit status does not throw. */
    CommandResult run(ToolCommand command) throws RemoteException, InterruptedException;

    /**
     * Sends a QEMU Machine Protocol (QMP) command to a running machine and returns the response. Returns empty if
     * nothing listens on the socket.
     */
    Optional<String> sendQmp(Path socket, String qmpCommand) throws RemoteException, InterruptedException;

    /** Runs a command and throws if it fails. */
    default void runChecked(ToolCommand command) throws RemoteException, InterruptedException {
        CommandResult result = run(command);
        if (!result.isSuccess()) {
            String text = (result.stderr().isBlank() ? result.stdout() : result.stderr()).strip();
            String tail = text.substring(Math.max(0, text.length() - 300));
            throw new RemoteException(
                    command.program() + " failed: " + (tail.isEmpty() ? "exit status " + result.exitCode() : tail),
                    false);
        }
    }
}
