package io.skep.drivers.virtualbox;

import io.skep.drivers.contract.DriverContract.Killed;
import io.skep.drivers.support.ToolCommand;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/** Runs VBoxManage and simulates a killed process after a given number of mutating commands. */
record CrashingVirtualBox(VBoxManage delegate, AtomicInteger remaining) implements VBoxManage {

    // convertfromraw does not count, because the base disk belongs to no topology and is kept.
    private static final Set<String> READ_ONLY = Set.of("list", "showvminfo", "getextradata", "convertfromraw");

    @Override
    public CommandResult run(ToolCommand command) throws RemoteException, InterruptedException {
        CommandResult output = delegate.run(command);
        if (!READ_ONLY.contains(command.args().getFirst()) && remaining.decrementAndGet() == 0) {
            throw new Killed(command.toString());
        }
        return output;
    }

    @Override
    public Optional<String> unavailableReason() throws RemoteException, InterruptedException {
        return delegate.unavailableReason();
    }
}
