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
 * Demotes and promotes each manager that advertises a stale address, so that it advertises its current one, and then
 * removes the address redirects from all hosts. The node that has just joined stands in for that manager, and is
 * temporarily promoted if it is a worker. Changes no role if every address is current.
 *
 * @param address the address of the node that has just joined
 */
public record RenewAddresses(Address address) implements Step {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    @Override
    public Address target() {
        return address.as("host");
    }

    @Override
    public String title() {
        return "Update the managers' advertised addresses";
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        for (StaleAddress former : StaleAddress.all(world)) {
            world.say(former.node().label() + " advertises " + former.told() + ", but its address is " + former.now());
            renew(world, former);
        }
        endDetours(world);
        return world.outputs(address);
    }

    /**
     * Demotes and promotes one manager. Requests go directly to the two engines involved, because the set of managers
     * changes along the way.
     */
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
                    "Cannot demote and promote " + former.node().label() + " to update its address: the other managers have no quorum without it. Bring them back online first",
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
        world.poll(LIMIT, node.label() + ": the node did not change its role", question);
    }

    /**
     * Removes the redirects from all hosts. An unreachable host keeps a redirect for an address that is no longer used,
     * until it reboots.
     */
    private static void endDetours(ApplyContext world) throws RemoteException, InterruptedException {
        for (Address host : world.outputs("host").keySet()) {
            try {
                AddressRedirect.end(world.connect(host));
            } catch (RemoteException silent) {
                world.say(host.label() + ": an iptables redirect for a manager's previous address may remain: " + ErrorText.of(silent));
            }
        }
    }
}
