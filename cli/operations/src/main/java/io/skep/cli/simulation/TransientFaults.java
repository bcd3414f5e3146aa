package io.skep.cli.simulation;

import io.skep.plans.apply.Pace;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.simulated.Fate;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Injects faults into every host of a fleet between {@link #begin} and {@link #end}, and none at other times. The fleet
 * is passed to {@link #begin} because this object is needed to construct the fleet. The same operations in the same
 * order get the same faults.
 */
public final class TransientFaults implements Fate {

    private final Pace clock;
    private final Map<String, HostFaults> faultsByHost = new ConcurrentHashMap<>();
    private volatile Optional<ActiveFaults> active = Optional.empty();

    private record ActiveFaults(String rates, SimulatedFleet fleet) {}

    public TransientFaults(Pace clock) {
        this.clock = clock;
    }

    /**
     * Starts injecting faults.
     *
     * @param rates the fault specification in the format that {@code HostFaults} parses, such as {@code
     *     fail=0.1,seed=7}
     */
    public void begin(String rates, SimulatedFleet fleet) {
        faultsByHost.clear();
        active = Optional.of(new ActiveFaults(rates, fleet));
    }

    /** Stops injecting faults. */
    public void end() {
        active = Optional.empty();
    }

    @Override
    public void before(String host, String operation) throws RemoteException, InterruptedException {
        Optional<HostFaults> faults = faultsFor(host);
        if (faults.isPresent()) {
            faults.get().before(host, operation);
        }
    }

    @Override
    public void after(String host, String operation) throws RemoteException {
        Optional<HostFaults> faults = faultsFor(host);
        if (faults.isPresent()) {
            faults.get().after(host, operation);
        }
    }

    private Optional<HostFaults> faultsFor(String host) {
        return active.map(current ->
                faultsByHost.computeIfAbsent(host, _ -> new HostFaults(current.rates(), host, current.fleet(), clock)));
    }
}
