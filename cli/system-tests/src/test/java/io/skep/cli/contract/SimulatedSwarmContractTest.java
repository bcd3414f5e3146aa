package io.skep.cli.contract;

import io.skep.swarm.fake.FakeEngine;
import io.skep.swarm.fake.FakeSwarm;
import io.skep.swarm.fake.FakeSwarms;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** Holds the simulated swarm to the contract that a real one meets in {@code RealSwarmContractTest}. */
class SimulatedSwarmContractTest extends SwarmContract {

    @Override
    protected ContractHosts createHosts() {
        return new SimulatedHosts();
    }

    private static final class SimulatedHosts implements ContractHosts {
        private final FakeSwarms swarms = new FakeSwarms();
        private final Map<String, FakeEngine> engines = new HashMap<>();
        private Instant now = Instant.EPOCH;

        @Override
        public boolean areSimulated() {
            return true;
        }

        @Override
        public FakeEngine connection(String host) {
            return engines.computeIfAbsent(host, _ -> new FakeEngine(host, address(host), swarms));
        }

        @Override
        public String address(String host) {
            return "192.0.2." + (10 + NAMES.indexOf(host));
        }

        @Override
        public void describeImages() {
            FakeSwarm swarm = Objects.requireNonNull(connection("a").swarm());
            swarms.shutdowns().takeUpTo(Duration.ofDays(1), () -> now);
            swarm.keepsRunning(TaskProgram.SLEEP.image());
            swarm.finishes(TaskProgram.SUCCEED.image());
            swarm.crashes(TaskProgram.FAIL.image(), "");
            swarm.lacks(TaskProgram.MISSING.image());
        }

        @Override
        public void freeze(String host) {
            connection(host).silence();
        }

        @Override
        public void thaw(String host) {
            connection(host).wake();
        }

        @Override
        public void restartEngine(String host) {
            connection(host).restart();
        }

        /** Each request is a round of the simulated swarm, so only a task that is stopping needs time. */
        @Override
        public void pause() {
            now = now.plusMillis(500);
        }
    }
}
