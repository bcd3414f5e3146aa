package io.skep.drivers.lab;

import io.skep.drivers.contract.DriverContract.Killed;
import io.skep.drivers.support.ToolCommand;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/** Runs docker commands and simulates a killed process after a given number of mutating commands. */
final class CrashingDocker implements DockerCli {

    private static final Set<String> READ_ONLY = Set.of("ps", "inspect", "context", "image", "logs");

    private final DockerCli delegate;
    private final AtomicInteger remaining;

    CrashingDocker(DockerCli delegate, int mutations) {
        this.delegate = delegate;
        this.remaining = new AtomicInteger(mutations);
    }

    @Override
    public CommandResult run(ToolCommand command) throws RemoteException, InterruptedException {
        CommandResult output = delegate.run(command);
        if (isMutating(command) && remaining.decrementAndGet() == 0) {
            throw new Killed(command.toString());
        }
        return output;
    }

    static boolean isMutating(ToolCommand command) {
        String verb = command.args().getFirst();
        return verb.equals("network")
                ? !Set.of("ls", "inspect").contains(command.args().get(1))
                : !READ_ONLY.contains(verb);
    }
}
