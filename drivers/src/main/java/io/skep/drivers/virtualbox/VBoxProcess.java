package io.skep.drivers.virtualbox;

import io.skep.drivers.DriverUnavailableException;
import io.skep.plans.local.LocalProcess;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.Backoff;
import io.skep.plans.retry.RetryPolicy;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The VBoxManage command of this machine, by its name on the PATH or by its file. */
record VBoxProcess(String program) implements VBoxManage {

    private static final RetryPolicy RETRIES = RetryPolicy.ofAttempts(10, Duration.ofMillis(300));

    /** Even to look at a machine takes a session on it, so two calls at once, of any program, may refuse each other. */
    @Override
    public CommandResult run(VBoxCommand command) throws RemoteException, InterruptedException {
        CommandResult output = once(command);
        Backoff backoff = RETRIES.start();
        while (collided(command, output) && backoff.awaitNext()) {
            output = once(command);
        }
        return output;
    }

    /** Whether it failed for another call and did nothing. VBoxManage tells that in words only. */
    private static boolean collided(VBoxCommand command, CommandResult output) {
        String said = output.err();
        boolean reads = Set.of("list", "showvminfo", "getextradata")
                .contains(command.words().getFirst());
        return !output.ok()
                && (said.matches("(?s).*(is already locked|while it is locked|lock request pending).*")
                        || (reads && !said.contains("VBOX_E_OBJECT_NOT_FOUND")));
    }

    private CommandResult once(VBoxCommand command) throws RemoteException, InterruptedException {
        List<String> words = new ArrayList<>(List.of(program));
        words.addAll(command.words());
        try {
            return LocalProcess.quiet(words, command.limit()).run();
        } catch (IOException missing) {
            throw new DriverUnavailableException(
                    "VBoxManage cannot be started (" + missing.getMessage()
                            + "); install VirtualBox 7 from virtualbox.org or your system's packages, and put VBoxManage on the PATH");
        }
    }

    @Override
    public Optional<String> hindrance() throws RemoteException, InterruptedException {
        // Oracle's packages and Debian's both warn of it before whatever they are asked, each in words of its own.
        CommandResult said = run(VBoxCommands.version());
        if (!(said.out() + said.err()).contains("vboxdrv")) {
            return Optional.empty();
        }
        return Optional.of("VirtualBox's kernel driver is not loaded,"
                + " so no virtual machine can run here; install the packages virtualbox-dkms and linux-headers-amd64,"
                + " or type /sbin/vboxconfig, then: modprobe vboxdrv");
    }
}
