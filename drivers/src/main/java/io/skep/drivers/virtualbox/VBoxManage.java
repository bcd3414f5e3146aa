package io.skep.drivers.virtualbox;

import io.skep.drivers.support.ToolCommand;
import io.skep.plans.local.LocalProcess;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import java.util.Optional;

/** Runs VBoxManage. The driver reaches VirtualBox only through this interface. Implementations must be thread-safe. */
interface VBoxManage {

    /** Runs a command and returns its result. A non-zero exit status does not throw. */
    CommandResult run(ToolCommand command) throws RemoteException, InterruptedException;

    /** Returns the reason why virtual machines cannot run here and how to fix it, or empty if they can run. */
    Optional<String> unavailableReason() throws RemoteException, InterruptedException;

    /** Runs a command and returns its stripped standard output. Throws if the command fails. */
    default String runChecked(ToolCommand command) throws RemoteException, InterruptedException {
        CommandResult result = run(command);
        if (!result.isSuccess()) {
            throw new RemoteException(
                    "VBoxManage " + command.args().getFirst() + " failed: " + failureReason(result), false);
        }
        return result.stdout().strip();
    }

    /** Returns the first error that a failed command printed, skipping any unrelated warnings before it. */
    static String failureReason(CommandResult result) {
        return result.stderr()
                .lines()
                .filter(line -> line.contains("error: "))
                .findFirst()
                .map(line -> line.substring(line.indexOf("error: ") + "error: ".length()))
                .orElseGet(() -> result.exitCode() == LocalProcess.TIMED_OUT
                        ? result.stderr()
                        : "exit status " + result.exitCode());
    }
}
