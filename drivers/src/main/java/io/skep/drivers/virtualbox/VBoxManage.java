package io.skep.drivers.virtualbox;

import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import java.util.Optional;

/** Runs VBoxManage; the one way by which this driver reaches VirtualBox. Used by several threads at once. */
interface VBoxManage {

    /** Runs a command and gives its output; a non-zero exit is not an exception. */
    CommandResult run(VBoxCommand command) throws RemoteException, InterruptedException;

    /** Why no virtual machine can run here, and what to do about it; empty where one can. */
    Optional<String> hindrance() throws RemoteException, InterruptedException;

    /** Runs a command that must succeed and gives what it printed, without the white space around it. */
    default String need(VBoxCommand command) throws RemoteException, InterruptedException {
        CommandResult output = run(command);
        if (!output.ok()) {
            throw new RemoteException("VBoxManage " + command.words().getFirst() + " failed: " + reason(output), false);
        }
        return output.out().strip();
    }

    /** Why a command failed, in few words: its first error. Before it, VBoxManage may warn of other things. */
    static String reason(CommandResult output) {
        return output.err()
                .lines()
                .filter(line -> line.contains("error: "))
                .findFirst()
                .map(line -> line.substring(line.indexOf("error: ") + "error: ".length()))
                .orElseGet(() -> "exit status " + output.exit());
    }
}
