package io.skep.drivers.virtualbox;

import io.skep.drivers.contract.DriverContract.Killed;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/** Runs VBoxManage and dies after a number of the commands that change something. */
record DyingVirtualBox(VBoxManage real, AtomicInteger left) implements VBoxManage {

    // The disk that an image becomes belongs to no topology and is kept.
    private static final Set<String> READING = Set.of("list", "showvminfo", "getextradata", "convertfromraw");

    @Override
    public CommandResult run(VBoxCommand command) throws RemoteException, InterruptedException {
        CommandResult output = real.run(command);
        if (!READING.contains(command.words().getFirst()) && left.decrementAndGet() == 0) {
            throw new Killed(command.toString());
        }
        return output;
    }

    @Override
    public Optional<String> hindrance() throws RemoteException, InterruptedException {
        return real.hindrance();
    }
}
