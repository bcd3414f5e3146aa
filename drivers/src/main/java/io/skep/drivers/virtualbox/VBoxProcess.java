package io.skep.drivers.virtualbox;

import io.skep.drivers.DriverUnavailableException;
import io.skep.drivers.support.ToolCommand;
import io.skep.plans.local.LocalProcess;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.RetryPolicy;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** Runs the local VBoxManage executable, given as a name on the PATH or as a file path. */
record VBoxProcess(String program, String architecture) implements VBoxManage {

    private static final RetryPolicy RETRIES = RetryPolicy.ofAttempts(10, Duration.ofMillis(300));

    VBoxProcess(String program) {
        this(program, System.getProperty("os.arch"));
    }

    /**
     * Runs the command and retries on lock conflicts. Even reading a machine opens a session on it, so concurrent calls
     * from any programs can make each other fail.
     */
    @Override
    public CommandResult run(ToolCommand command) throws RemoteException, InterruptedException {
        return RETRIES.last(() -> runOnce(command), output -> !isLockConflict(command, output));
    }

    /**
     * Returns whether the command failed without effect because of a concurrent call. VBoxManage reports this only in
     * its error text.
     */
    private static boolean isLockConflict(ToolCommand command, CommandResult output) {
        String stderr = output.stderr();
        boolean readOnly = Set.of("list", "showvminfo", "getextradata")
                .contains(command.args().getFirst());
        return !output.isSuccess()
                && output.exitCode() != LocalProcess.TIMED_OUT
                && (stderr.matches("(?s).*(is already locked|while it is locked|lock request pending).*")
                        || (readOnly && !stderr.contains("VBOX_E_OBJECT_NOT_FOUND")));
    }

    private CommandResult runOnce(ToolCommand command) throws RemoteException, InterruptedException {
        try {
            return command.run(program);
        } catch (IOException e) {
            throw new DriverUnavailableException(
                    "Cannot start VBoxManage (" + e.getMessage()
                            + "). Install VirtualBox 7 from virtualbox.org or your system's packages, and put VBoxManage on the PATH");
        }
    }

    @Override
    public Optional<String> unavailableReason() throws RemoteException, InterruptedException {
        if (!Set.of("amd64", "x86_64").contains(architecture)) {
            return Optional.of("The virtualbox driver creates x86-64 machines, which VirtualBox cannot run on "
                    + architecture + ". Use the qemu driver, which emulates them, or a cloud driver.");
        }
        // Oracle's and Debian's packages both warn about a missing kernel driver on every command, in different words.
        CommandResult output = run(VBoxCommands.version());
        if (!(output.stdout() + output.stderr()).contains("vboxdrv")) {
            return Optional.empty();
        }
        return Optional.of("VirtualBox's kernel driver is not loaded, so no virtual machine can run on this machine."
                + " Install the packages virtualbox-dkms and linux-headers-amd64, or run `/sbin/vboxconfig`."
                + " Then run `modprobe vboxdrv`.");
    }
}
