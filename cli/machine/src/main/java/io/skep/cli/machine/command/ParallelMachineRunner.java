package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.invocation.MachineInvocation;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.plans.failure.UserError;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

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
        Map<MachineConfig, Future<?>> futures = new LinkedHashMap<>();
        List<String> errors = new ArrayList<>();
        try (ExecutorService executor =
                Executors.newFixedThreadPool(MAX_CONCURRENCY, Thread.ofVirtual().factory())) {
            machines.forEach(machine -> futures.put(machine, executor.submit(() -> {
                action.run(machine);
                return machine;
            })));
            for (Map.Entry<MachineConfig, Future<?>> entry : futures.entrySet()) {
                try {
                    entry.getValue().get();
                } catch (ExecutionException e) {
                    errors.add(errorMessage(entry.getKey(), e.getCause()));
                }
            }
        }
        if (!errors.isEmpty()) {
            throw MachineError.failed(errors.stream().collect(Collectors.joining("\n")));
        }
    }

    /** Returns the user-facing message of a failure. Any other exception is a bug in skep and is rethrown. */
    private static String errorMessage(MachineConfig machine, @Nullable Throwable cause) {
        return switch (cause) {
            case MachineError error -> error.getMessage();
            case UserError error -> String.valueOf(error.getMessage());
            case UncheckedIOException error -> error.getMessage() + ": " + error.getCause();
            case null, default -> throw new IllegalStateException("machine " + machine.name(), cause);
        };
    }
}
