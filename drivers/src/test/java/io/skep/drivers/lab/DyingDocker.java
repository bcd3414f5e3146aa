package io.skep.drivers.lab;

import io.skep.drivers.contract.DriverContract.Killed;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/** Runs docker commands and dies after a number of those that change something. */
final class DyingDocker implements DockerCli {

    private static final Set<String> READING = Set.of("ps", "inspect", "context", "image", "logs");

    private final DockerCli real;
    private final AtomicInteger left;

    DyingDocker(DockerCli real, int acts) {
        this.real = real;
        this.left = new AtomicInteger(acts);
    }

    @Override
    public CommandResult run(DockerCommand command) throws RemoteException, InterruptedException {
        CommandResult output = real.run(command);
        if (changes(command) && left.decrementAndGet() == 0) {
            throw new Killed(command.toString());
        }
        return output;
    }

    static boolean changes(DockerCommand command) {
        String verb = command.words().getFirst();
        return verb.equals("network")
                ? !Set.of("ls", "inspect").contains(command.words().get(1))
                : !READING.contains(verb);
    }
}
