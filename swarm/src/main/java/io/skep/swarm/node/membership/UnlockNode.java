package io.skep.swarm.node.membership;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineError;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.manager.Autolock;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.node.model.NodeDocument;
import java.time.Duration;
import java.util.Optional;

/**
 * Unlocks a manager whose engine restarted in an autolocked swarm, and waits until the other managers can reach it.
 * Tries the key that the user supplied first, then the key from another manager. Sends no key if the node is not
 * locked.
 */
public record UnlockNode(Address address) implements Step {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    @Override
    public Address target() {
        return address.as("host");
    }

    @Override
    public String title() {
        return "Unlock " + address.label();
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        String id = NodeDocument.requiredId(world, address);
        EngineApi engine = HostEngines.act(world, address);
        Membership before = world.poll(
                LIMIT,
                address.label() + ": the engine did not finish starting swarm mode",
                () -> Optional.of(Membership.of(engine))
                        .filter(now -> !now.state().equals(Membership.PENDING)));
        if (before.locked()) {
            unlock(world, engine);
        }
        return world.poll(
                LIMIT,
                address.label() + ": the node did not become reachable as a manager",
                () -> Managers.once(world, manager -> manager.find(NodeDocument.route(id)))
                        .filter(entry -> NodeDocument.state(entry).equals("ready"))
                        .filter(entry -> !NodeDocument.manager(entry) || NodeDocument.reachable(entry))
                        .map(NodeDocument::outputs));
    }

    private void unlock(ApplyContext world, EngineApi engine) throws RemoteException, InterruptedException {
        Optional<String> kept = Autolock.kept(world);
        if (kept.isPresent() && refusal(engine, kept.get()).isEmpty()) {
            return;
        }
        Optional<EngineError> refused = refusal(engine, Autolock.key(world));
        if (refused.isPresent()) {
            throw new RemoteException(
                    address.label() + ": the swarm's unlock key was rejected (" + refused.get().words() + "). The key was rotated while the node was down. Set " + Autolock.VARIABLE + " to the previous key and run `skep apply`. To make the node leave and rejoin instead, run:" + " skep apply -replace='" + address + "'",
                    false,
                    refused.get());
        }
    }

    /** Tries a key. Returns the engine's error if it rejected the key, or empty if the key may have worked. */
    private static Optional<EngineError> refusal(EngineApi engine, String key)
            throws RemoteException, InterruptedException {
        try {
            engine.post(ApiPath.to("/swarm/unlock"), EngineJson.object().put("UnlockKey", key));
            return Optional.empty();
        } catch (EngineError refused) {
            return refused.retryable() || Membership.of(engine).active() ? Optional.empty() : Optional.of(refused);
        }
    }
}
