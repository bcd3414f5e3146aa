package io.skep.cli.simulation;

import io.skep.plans.core.model.Step;
import io.skep.plans.core.state.State;
import io.skep.swarm.cluster.DissolveSwarm;
import io.skep.swarm.fake.FakeSwarm;
import io.skep.swarm.manager.AbandonedSwarm;
import io.skep.swarm.manager.Cluster;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Remembers the swarms that a destroy has ended. Only the stored state counts, because a process may be killed. */
public final class AbandonedSwarms {

    private final Supplier<Optional<State>> storedState;
    private final Set<String> ids = new HashSet<>();

    AbandonedSwarms(Supplier<Optional<State>> storedState) {
        this.storedState = storedState;
    }

    public boolean includes(FakeSwarm swarm) {
        if (!ids.contains(swarm.id())) {
            readState();
        }
        return ids.contains(swarm.id());
    }

    void beforeStep(Step step) {
        if (step instanceof DissolveSwarm) {
            // It clears the record.
            readState();
        }
    }

    private void readState() {
        storedState
                .get()
                .flatMap(state -> state.resource(Cluster.ADDRESS))
                .flatMap(stored -> AbandonedSwarm.of(stored.outputs()))
                .ifPresent(swarm -> ids.add(swarm.id()));
    }
}
