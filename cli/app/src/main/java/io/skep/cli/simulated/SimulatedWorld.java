package io.skep.cli.simulated;

import io.skep.cli.simulation.SimulatedFleet;
import io.skep.plans.apply.Hosts;
import io.skep.plans.apply.Pace;
import io.skep.plans.simulated.Fate;
import java.nio.file.Path;

/** An in-memory {@link SimulatedFleet} for tests that run commands with {@link SimulatedSkep}. Close it when the test ends. */
public final class SimulatedWorld extends SimulatedFleet implements Hosts, AutoCloseable {
    private SimulatedWorld(Path dataDirectory, Pace clock, Fate fate) {
        super(dataDirectory, clock, fate);
    }

    /**
     * Creates an empty fleet.
     *
     * @param dataDirectory the {@code .skep} directory of the topology that will use the fleet
     * @param clock the fleet's clock
     * @param fate decides which operations fail
     */
    public static SimulatedWorld inMemory(Path dataDirectory, Pace clock, Fate fate) {
        SimulatedWorld fleet = new SimulatedWorld(dataDirectory, clock, fate);
        fleet.open();
        return fleet;
    }
}
