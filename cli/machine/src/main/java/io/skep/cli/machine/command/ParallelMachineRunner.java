package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.invocation.MachineInvocation;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.failure.UserError;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;

/** Runs an action on all targeted machines with limited concurrency, and reports all failures together. */
final class ParallelMachineRunner {
    private static final int MAX_CONCURRENCY = 10;

    private ParallelMachineRunner() {}

    /** The operation to run on one machine. */
    @FunctionalInterface
    interface MachineAction {
        void run(MachineConfig machine) throws InterruptedException;
    }

    static void runOnTargets(MachineInvocation invocation, MachineAction action) throws InterruptedException {
        List<MachineConfig> machines = invocation.targetNames().stream()
                .map(invocation::modifiableMachine)
                .toList();
        List<String> errors = FanOut.map(machines, MAX_CONCURRENCY, machine -> errorOf(action, machine)).stream()
                .flatMap(Optional::stream)
                .toList();
        if (!errors.isEmpty()) {
            throw MachineError.failed(String.join("\n", errors));
        }
    }

    /** Runs the action and returns its failure's message for the user, if it fails. Any other exception is a bug in skep. */
    private static Optional<String> errorOf(MachineAction action, MachineConfig machine) throws InterruptedException {
        try {
            action.run(machine);
            return Optional.empty();
        } catch (MachineError | UserError error) {
            return Optional.of(String.valueOf(error.getMessage()));
        } catch (UncheckedIOException error) {
            return Optional.of(error.getMessage() + ": " + error.getCause());
        }
    }
}
