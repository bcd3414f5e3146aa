package io.skep.drivers.qemu;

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
    CommandResult run(QemuCommand command) throws RemoteException, InterruptedException;

    /**
     * Sends a QEMU Machine Protocol (QMP) command to a running machine and returns the response. Returns empty if
     * nothing listens on the socket.
     */
    Optional<String> tell(Path socket, String order) throws RemoteException, InterruptedException;

    /** Runs a command and throws if it fails. */
    default void need(QemuCommand command) throws RemoteException, InterruptedException {
        CommandResult output = run(command);
        if (!output.ok()) {
            String said = (output.err().isBlank() ? output.out() : output.err()).strip();
            String last = said.substring(Math.max(0, said.length() - 300));
            throw new RemoteException(
                    command.words().getFirst() + " failed: " + (last.isEmpty() ? "exit status " + output.exit() : last),
                    false);
        }
    }
}
