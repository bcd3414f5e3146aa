package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.args.MachineInvocation;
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
final class ParallelMachineAction {
    private static final int AT_ONCE = 10;

    private ParallelMachineAction() {}

    /** The operation to run on one machine. */
    @FunctionalInterface
    interface Act {
        void on(MachineConfig machine) throws InterruptedException;
    }

    static void of(MachineInvocation call, Act act) throws InterruptedException {
        List<MachineConfig> machines = call.targets().stream().map(call::own).toList();
        Map<MachineConfig, Future<?>> running = new LinkedHashMap<>();
        List<String> wrong = new ArrayList<>();
        try (ExecutorService threads =
                Executors.newFixedThreadPool(AT_ONCE, Thread.ofVirtual().factory())) {
            machines.forEach(machine -> running.put(machine, threads.submit(() -> {
                act.on(machine);
                return machine;
            })));
            for (Map.Entry<MachineConfig, Future<?>> each : running.entrySet()) {
                try {
                    each.getValue().get();
                } catch (ExecutionException failed) {
                    wrong.add(words(each.getKey(), failed.getCause()));
                }
            }
        }
        if (!wrong.isEmpty()) {
            throw MachineError.failed(wrong.stream().collect(Collectors.joining("\n")));
        }
    }

    /** Returns the user-facing message of a failure. Any other exception is a bug in skep and is rethrown. */
    private static String words(MachineConfig machine, @Nullable Throwable cause) {
        return switch (cause) {
            case MachineError error -> error.getMessage();
            case UserError error -> String.valueOf(error.getMessage());
            case UncheckedIOException error -> error.getMessage() + ": " + error.getCause();
            case null, default -> throw new IllegalStateException("machine " + machine.name(), cause);
        };
    }
}
