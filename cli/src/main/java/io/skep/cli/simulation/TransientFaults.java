package io.skep.cli.simulation;

import io.skep.plans.apply.Pace;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.simulated.Fate;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Injects faults into every host of a fleet between {@link #begin} and {@link #end}, and none at other times. It is
 * created before the fleet that uses it. The same operations in the same order get the same faults.
 */
public final class TransientFaults implements Fate {

    private final Pace pace;
    private final Map<String, HostFaults> byPlace = new ConcurrentHashMap<>();
    private volatile Optional<Passing> passing = Optional.empty();

    private record Passing(String rates, SimulatedFleet world) {}

    public TransientFaults(Pace pace) {
        this.pace = pace;
    }

    /**
     * Starts injecting faults.
     *
     * @param rates the fault specification in the format that a machine stores, such as {@code fail=0.1,seed=7}
     */
    public void begin(String rates, SimulatedFleet world) {
        byPlace.clear();
        passing = Optional.of(new Passing(rates, world));
    }

    /** Stops injecting faults. */
    public void end() {
        passing = Optional.empty();
    }

    @Override
    public void before(String place, String act) throws RemoteException, InterruptedException {
        Optional<HostFaults> faults = at(place);
        if (faults.isPresent()) {
            faults.get().before(place, act);
        }
    }

    @Override
    public void after(String place, String act) throws RemoteException {
        Optional<HostFaults> faults = at(place);
        if (faults.isPresent()) {
            faults.get().after(place, act);
        }
    }

    private Optional<HostFaults> at(String place) {
        return passing.map(
                now -> byPlace.computeIfAbsent(place, _ -> new HostFaults(now.rates(), place, now.world(), pace)));
    }
}
