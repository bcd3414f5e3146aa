package io.skep.cli.simulated;

import io.skep.cli.simulation.SimulatedFleet;
import io.skep.plans.apply.Hosts;
import io.skep.plans.apply.Pace;
import io.skep.plans.simulated.Fate;
import io.skep.swarm.fake.FakeRegistry;
import io.skep.swarm.fake.FakeShutdowns;
import java.nio.file.Path;
import java.time.Duration;

/** An in-memory {@link SimulatedFleet} for tests that run commands with {@link SimulatedSkep}. Close it when the test ends. */
public final class SimulatedWorld extends SimulatedFleet implements Hosts, AutoCloseable {
    private static final Duration UNTIL_BROUGHT_BACK = Duration.ofDays(36_500);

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

    /** Returns what decides how long tasks take to stop. */
    public FakeShutdowns shutdowns() {
        return engineSimulation().shutdowns();
    }

    /** Returns the registries that the hosts reach. */
    public FakeRegistry registry() {
        return engineSimulation().registry();
    }

    /** Keeps a host down until {@link #bringBack}, as after a power loss. Its machine still exists, and its tasks do not survive. */
    public void takeDown(String name) {
        reboot(name, UNTIL_BROUGHT_BACK);
    }

    /** Keeps a host from skep and from the other hosts until {@link #bringBack}. Its tasks go on. */
    public void cutOff(String name) {
        cut(name, UNTIL_BROUGHT_BACK);
    }
}
