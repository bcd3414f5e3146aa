package io.skep.swarm.node.membership;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.NodeDocument;
import io.skep.swarm.node.model.Quorum;

/**
 * Checks that the other managers have a quorum before a manager's host is shut down. Another manager may have become
 * unreachable since the shutdown was planned. Changes nothing.
 */
public record CheckQuorum(Address address) implements ClusterStep, Step.Harmless {

    @Override
    public String title() {
        return "Check that the other managers have a quorum without " + address.label();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        Quorum.awaitQuorumWithout(context, address.label(), NodeDocument.requiredId(context, address));
        return Entries.NONE;
    }
}
