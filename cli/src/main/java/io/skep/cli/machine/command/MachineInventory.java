package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.args.MachineInvocation;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.plans.failure.UserError;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * All machines in the store, plus the hosts of the topology if there is one. A stored machine hides a host of the same
 * name.
 *
 * @param machines the machines whose config could be loaded
 * @param broken the error message of each machine that could not be loaded, by name
 */
record MachineInventory(List<MachineConfig> machines, Map<String, String> broken) {

    static MachineInventory of(MachineInvocation call) {
        List<MachineConfig> machines = new ArrayList<>();
        Map<String, String> broken = new LinkedHashMap<>();
        for (String name : call.store().names()) {
            try {
                machines.add(call.store().load(name));
            } catch (MachineError error) {
                broken.put(name, error.getMessage());
            }
        }
        try {
            call.hosts().stream()
                    .filter(each -> !call.store().exists(each.name()))
                    .forEach(machines::add);
        } catch (UserError unread) {
            call.err().println("WARNING: cannot list the hosts of the topology: " + unread.getMessage());
        }
        machines.sort(Comparator.comparing(MachineConfig::name, NaturalOrder.NAMES));
        return new MachineInventory(machines, broken);
    }

    /** Returns the machines that match the filter. Machines that could not be loaded are always kept. */
    MachineInventory filtered(MachineFilter filter, MachineInvocation call) {
        return filter.isEmpty()
                ? this
                : new MachineInventory(
                        machines.stream()
                                .filter(each -> filter.fits(each, masters(), call))
                                .toList(),
                        broken);
    }

    /** Returns the names of the legacy Swarm masters by discovery URL. */
    Map<String, String> masters() {
        Map<String, String> masters = new LinkedHashMap<>();
        machines.stream()
                .filter(each -> each.truth("HostOptions", "SwarmOptions", "Master"))
                .forEach(each -> masters.put(each.text("HostOptions", "SwarmOptions", "Discovery"), each.name()));
        return masters;
    }

    /**
     * Queries all machines concurrently and returns one row for each. A machine that does not respond in time gets a
     * timeout row.
     */
    List<MachineRow> asked(MachineInvocation call, int seconds) throws InterruptedException {
        Duration patience = Duration.ofSeconds(seconds);
        List<MachineRow> lines = new ArrayList<>();
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        try {
            Map<MachineConfig, Future<MachineRow>> asked = new LinkedHashMap<>();
            machines.forEach(each ->
                    asked.put(each, threads.submit(() -> MachineRow.asked(call, each, swarm(each)))));
            long end = System.nanoTime() + patience.toNanos();
            for (Map.Entry<MachineConfig, Future<MachineRow>> each : asked.entrySet()) {
                try {
                    lines.add(each.getValue().get(Math.max(0, end - System.nanoTime()), TimeUnit.NANOSECONDS));
                } catch (TimeoutException late) {
                    lines.add(MachineRow.silent(each.getKey(), patience));
                } catch (ExecutionException failed) {
                    throw new IllegalStateException("machine " + each.getKey().name(), failed.getCause());
                }
            }
        } finally {
            threads.shutdownNow();
        }
        broken.forEach((name, error) -> lines.add(MachineRow.broken(name, error)));
        lines.sort(Comparator.comparing(MachineRow::name, NaturalOrder.NAMES));
        return lines;
    }

    private String swarm(MachineConfig machine) {
        String discovery = machine.text("HostOptions", "SwarmOptions", "Discovery");
        if (discovery.isEmpty()) {
            return "";
        }
        String master = masters().getOrDefault(discovery, "");
        return machine.truth("HostOptions", "SwarmOptions", "Master") ? master + " (master)" : master;
    }
}
