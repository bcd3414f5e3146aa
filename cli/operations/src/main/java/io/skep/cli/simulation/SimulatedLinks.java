package io.skep.cli.simulation;

import io.skep.drivers.simulated.SimulatedMachines;
import io.skep.plans.remote.CommandResult;
import io.skep.provision.doctor.SimulatedInspection;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The network between simulated hosts, as their probes of each other see it. Thread-safe. */
final class SimulatedLinks {

    private static final Duration LAN_ROUND_TRIP = Duration.ofNanos(400_000);

    private final SimulatedMachines machines;
    private final Set<String> blockedAddresses = ConcurrentHashMap.newKeySet();
    private final Map<String, Duration> delays = new ConcurrentHashMap<>();

    SimulatedLinks(SimulatedMachines machines) {
        this.machines = machines;
    }

    void block(String address) {
        blockedAddresses.add(address);
    }

    void delay(String name, Duration delay) {
        delays.put(name, delay);
    }

    /** Returns the round-trip time from a host to an address, or empty if the address drops probes. */
    Optional<Duration> roundTrip(String from, String address) {
        return machines.all().stream()
                .filter(machine -> machine.address().equals(address))
                .map(machine -> machine.tag().name())
                .findFirst()
                .filter(_ -> !blockedAddresses.contains(address))
                .map(to -> LAN_ROUND_TRIP
                        .plus(delays.getOrDefault(from, Duration.ZERO))
                        .plus(delays.getOrDefault(to, Duration.ZERO)));
    }

    /** Adjusts a command's result so that probes sent to blocked hosts fail. */
    CommandResult applyPortBlocks(CommandResult result) {
        return blockedAddresses.isEmpty() ? result : SimulatedInspection.withBlockedAddresses(result, blockedAddresses);
    }
}
