package io.skep.swarm.node.membership;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.retry.RetryPolicy;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.document.ErrorText;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.node.model.NodeDocument;
import io.skep.swarm.node.model.Quorum;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.node.ObjectNode;

/**
 * Has each manager that tells a former address become a manager anew, and so tell its own; then the ways around the former ones end on all hosts.
 * The node that has just joined stands in for it meanwhile, and manages the swarm for that while where it is none of the managers. Nothing is done where all tell their own.
 *
 * @param address of the node that has joined
 */
public record RenewAddresses(Address address) implements Step {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    @Override
    public Address target() {
        return address.as("host");
    }

    @Override
    public String title() {
        return "Have managers tell the addresses they have now";
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        for (StaleAddress former : StaleAddress.all(world)) {
            world.say(former.node().label() + " tells " + former.told() + " and is at " + former.now());
            renew(world, former);
        }
        endDetours(world);
        return world.outputs(address);
    }

    /** Asked of the two engines themselves: which of the nodes are managers changes meanwhile. */
    private void renew(ApplyContext world, StaleAddress former) throws RemoteException, InterruptedException {
        EngineApi beside = HostEngines.act(world, address);
        EngineApi there = HostEngines.act(world, former.node());
        String helper = NodeDocument.requiredId(world, address);
        String id = NodeDocument.requiredId(world, former.node());
        boolean lent = !NodeDocument.manager(there.object(NodeDocument.route(helper)));
        if (lent) {
            ask(there, helper, NodeDocument.MANAGER);
            await(world, address, () -> asked(there, helper, NodeDocument::reachable));
        }
        guard(beside, former, id);
        ask(beside, id, "worker");
        await(world, former.node(), () -> asked(beside, id, entry -> !entry.has("ManagerStatus")));
        await(world, former.node(), () -> Optional.of(Membership.of(there)).filter(own -> !own.manager()));
        ask(beside, id, NodeDocument.MANAGER);
        await(world, former.node(), () -> asked(beside, id, NodeDocument::reachable));
        if (lent) {
            ask(there, helper, "worker");
            await(world, address, () -> asked(there, helper, entry -> !entry.has("ManagerStatus")));
        }
    }

    private static void guard(EngineApi beside, StaleAddress former, String id)
            throws RemoteException, InterruptedException {
        if (!Quorum.of(beside.list(ApiPath.to("/nodes")), id).holds()) {
            throw new RemoteException(
                    "Refused to make " + former.node().label()
                            + " a manager anew: without it those that answer are no majority. Bring the others back first",
                    false);
        }
    }

    private static void ask(EngineApi manager, String id, String role) throws RemoteException, InterruptedException {
        manager.revise(NodeDocument.route(id), NodeDocument.update(id), current -> current.put("Role", role));
    }

    private static Optional<ObjectNode> asked(EngineApi manager, String id, Predicate<ObjectNode> holds)
            throws RemoteException, InterruptedException {
        return Optional.of(manager.object(NodeDocument.route(id))).filter(holds);
    }

    private static <T> void await(ApplyContext world, Address node, RetryPolicy.Probe<Optional<T>, RemoteException> question)
            throws RemoteException, InterruptedException {
        world.poll(LIMIT, node.label() + ": it did not change its role", question);
    }

    /** A host that does not answer keeps what leads to where nobody is; it ends when the host starts again. */
    private static void endDetours(ApplyContext world) throws RemoteException, InterruptedException {
        for (Address host : world.outputs("host").keySet()) {
            try {
                AddressRedirect.end(world.connect(host));
            } catch (RemoteException silent) {
                world.say(host.label() + ": a way around a manager's former address may be left: " + ErrorText.of(silent));
            }
        }
    }
}
