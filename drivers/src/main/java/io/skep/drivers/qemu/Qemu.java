package io.skep.drivers.qemu;

import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import java.nio.file.Path;
import java.util.Optional;

/** Runs QEMU's programs and talks to machines that run; the one way by which this driver reaches them. Used by several threads at once. */
interface Qemu {

    /** Runs a command and gives its output; a non-zero exit is not an exception. */
    CommandResult run(QemuCommand command) throws RemoteException, InterruptedException;

    /** Gives a running machine an order of QEMU's machine protocol and returns its answer; empty where none listens at the socket. */
    Optional<String> tell(Path socket, String order) throws RemoteException, InterruptedException;

    /** Runs a command that must succeed. */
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
