package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.invocation.MachineInvocation;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.plans.failure.UserError;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * All machines in Docker Machine's store, plus the hosts of the topology if there is one. If a stored machine and a
 * host have the same name, only the machine is included.
 *
 * @param machines the machines whose config could be loaded
 * @param loadErrors the error message of each machine that could not be loaded, by name
 */
record MachineInventory(List<MachineConfig> machines, Map<String, String> loadErrors) {
    private static final Pattern NAME_PART = Pattern.compile("\\d+|\\D+");

    static MachineInventory load(MachineInvocation invocation) {
        List<MachineConfig> machines = new ArrayList<>();
        Map<String, String> loadErrors = new LinkedHashMap<>();
        for (String name : invocation.store().names()) {
            try {
                machines.add(invocation.store().load(name));
            } catch (MachineError error) {
                loadErrors.put(name, error.getMessage());
            }
        }
        try {
            invocation.topologyHosts().stream()
                    .filter(host -> !invocation.store().exists(host.name()))
                    .forEach(machines::add);
        } catch (UserError e) {
            invocation.err().println("WARNING: cannot list the hosts of the topology: " + e.getMessage());
        }
        machines.sort(Comparator.comparing(MachineConfig::name, MachineInventory::compareNaturally));
        return new MachineInventory(machines, loadErrors);
    }

    /** Returns the machines that match the filter. Machines that could not be loaded are always kept. */
    MachineInventory filtered(MachineFilter filter, MachineInvocation invocation) {
        return filter.isEmpty()
                ? this
                : new MachineInventory(
                        machines.stream()
                                .filter(machine -> filter.matches(machine, mastersByDiscoveryUrl(), invocation))
                                .toList(),
                        loadErrors);
    }

    /** Returns the names of the legacy Swarm masters by discovery URL. */
    Map<String, String> mastersByDiscoveryUrl() {
        Map<String, String> masters = new LinkedHashMap<>();
        machines.stream()
                .filter(machine -> machine.bool("HostOptions", "SwarmOptions", "Master"))
                .forEach(machine ->
                        masters.put(machine.text("HostOptions", "SwarmOptions", "Discovery"), machine.name()));
        return masters;
    }

    /**
     * Queries all machines concurrently and returns one row for each. A machine that does not respond in time gets a
     * timeout row.
     */
    List<MachineRow> query(MachineInvocation invocation, int timeoutSeconds) throws InterruptedException {
        Duration timeout = Duration.ofSeconds(timeoutSeconds);
        List<MachineRow> rows = new ArrayList<>();
        ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
        try {
            Map<MachineConfig, Future<MachineRow>> futures = new LinkedHashMap<>();
            machines.forEach(machine -> futures.put(
                    machine, executor.submit(() -> MachineRow.query(invocation, machine, swarmColumn(machine)))));
            long deadline = System.nanoTime() + timeout.toNanos();
            for (Map.Entry<MachineConfig, Future<MachineRow>> entry : futures.entrySet()) {
                try {
                    rows.add(entry.getValue().get(Math.max(0, deadline - System.nanoTime()), TimeUnit.NANOSECONDS));
                } catch (TimeoutException e) {
                    rows.add(MachineRow.timedOut(entry.getKey(), timeout));
                } catch (ExecutionException e) {
                    throw new IllegalStateException("machine " + entry.getKey().name(), e.getCause());
                }
            }
        } finally {
            executor.shutdownNow();
        }
        loadErrors.forEach((name, error) -> rows.add(MachineRow.unreadable(name, error)));
        rows.sort(Comparator.comparing(MachineRow::name, MachineInventory::compareNaturally));
        return rows;
    }

    private String swarmColumn(MachineConfig machine) {
        String discovery = machine.text("HostOptions", "SwarmOptions", "Discovery");
        if (discovery.isEmpty()) {
            return "";
        }
        String master = mastersByDiscoveryUrl().getOrDefault(discovery, "");
        return machine.bool("HostOptions", "SwarmOptions", "Master") ? master + " (master)" : master;
    }

    /** Sorts names in natural order, ignoring case, so that {@code web2} comes before {@code web10}. */
    private static int compareNaturally(String first, String second) {
        Matcher left = NAME_PART.matcher(first.toLowerCase(Locale.ROOT));
        Matcher right = NAME_PART.matcher(second.toLowerCase(Locale.ROOT));
        while (true) {
            boolean leftHasMore = left.find();
            if (!leftHasMore || !right.find()) {
                return leftHasMore ? 1 : right.find() ? -1 : first.compareTo(second);
            }
            String leftPart = left.group();
            String rightPart = right.group();
            boolean bothNumeric = Character.isDigit(leftPart.charAt(0)) && Character.isDigit(rightPart.charAt(0));
            int order = bothNumeric
                    ? new BigInteger(leftPart).compareTo(new BigInteger(rightPart))
                    : leftPart.compareTo(rightPart);
            if (order != 0) {
                return order;
            }
        }
    }
}
