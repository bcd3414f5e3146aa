package io.skep.cli.contract;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * What a swarm does, as seen through the Engine API. The real engine is the truth: where the simulated swarm fails a test
 * that a real one passes, fix the simulator, or add a {@link io.skep.cli.simulation.SimulatorDifference}. All tests share
 * one swarm.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
public abstract class SwarmContract
        implements SchedulingContract,
                EvictionContract,
                ShutdownContract,
                UpdateContract,
                JobContract,
                ErrorContract,
                MembershipContract,
                DifferenceContract {

    private ContractSwarm swarm;

    protected abstract ContractHosts createHosts() throws Exception;

    @BeforeAll
    protected void formSwarm() throws Exception {
        swarm = new ContractSwarm(createHosts());
    }

    @BeforeEach
    protected void resetSwarm() throws Exception {
        swarm.reset();
    }

    @Override
    public ContractSwarm swarm() {
        return swarm;
    }
}
