package io.skep.cli.scenarios.harness;

import io.skep.cli.simulated.SimulatedSkep;
import io.skep.cli.simulated.SimulatedWorld;
import io.skep.plans.simulated.Fate;
import io.skep.swarm.fake.FakeSwarm;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Runs each test's commands against a fleet in memory, which starts without hosts. */
public abstract class FleetFixture extends CommandFixture {

    public SimulatedWorld world;

    @BeforeEach
    final void openFleet() {
        world = SimulatedWorld.inMemory(directory.resolve(".skep"), clock, fate());
        skep = new SimulatedSkep(directory, world, clock);
    }

    @AfterEach
    final void closeFleet() {
        world.close();
    }

    /** Returns what observes or disturbs the remote calls. */
    public Fate fate() {
        return Fate.NONE;
    }

    public final FakeSwarm swarm() {
        return world.swarms().iterator().next();
    }

    /** Returns a fate that passes each call's host and operation to the observer, before the call. */
    public static Fate beforeEachCall(BiConsumer<String, String> observer) {
        return new Fate() {
            @Override
            public void before(String host, String operation) {
                observer.accept(host, operation);
            }

            @Override
            public void after(String host, String operation) {}
        };
    }
}
