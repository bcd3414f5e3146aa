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

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @Override
    public Address target() {
        return address.as("host");
    }

    @Override
    public String title() {
        return "Unlock " + address.label();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        String id = NodeDocument.requiredId(context, address);
        EngineApi engine = HostEngines.api(context, address);
        Membership before = context.poll(
                TIMEOUT,
                address.label() + ": the engine did not finish starting swarm mode",
                () -> Optional.of(Membership.of(engine))
                        .filter(current -> !current.state().equals(Membership.PENDING)));
        if (before.isLocked()) {
            unlock(context, engine);
        }
        return context.poll(
                TIMEOUT,
                address.label() + ": the node did not become ready and reachable",
                () -> Managers.executeOnce(context, manager -> manager.find(NodeDocument.path(id)))
                        .filter(entry -> NodeDocument.state(entry).equals("ready"))
                        .filter(entry -> !NodeDocument.isManager(entry) || NodeDocument.isReachable(entry))
                        .map(NodeDocument::outputs));
    }

    private void unlock(ApplyContext context, EngineApi engine) throws RemoteException, InterruptedException {
        Optional<String> userKey = Autolock.userKey(context);
        if (userKey.isPresent() && tryUnlock(engine, userKey.get()).isEmpty()) {
            return;
        }
        Optional<EngineError> rejection = tryUnlock(engine, Autolock.fetchKey(context));
        if (rejection.isPresent()) {
            throw new RemoteException(
                    address.label() + ": the swarm's unlock key was rejected ("
                            + rejection.get().engineMessage() + "). The key was rotated while the node was down. Set "
                            + Autolock.KEY_VARIABLE
                            + " to the previous key and run `skep apply`. To make the node leave and rejoin instead, run:"
                            + " skep apply -replace='" + address + "'",
                    false,
                    rejection.get());
        }
    }

    /** Tries a key. Returns the engine's error if it rejected the key, or empty if the key may have worked. */
    private static Optional<EngineError> tryUnlock(EngineApi engine, String key)
            throws RemoteException, InterruptedException {
        try {
            engine.post(ApiPath.to("/swarm/unlock"), EngineJson.object().put("UnlockKey", key));
            return Optional.empty();
        } catch (EngineError rejection) {
            return rejection.retryable() || Membership.of(engine).isActive()
                    ? Optional.empty()
                    : Optional.of(rejection);
        }
    }
}
