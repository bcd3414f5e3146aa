package io.skep.swarm.node.membership;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.retry.RetryPolicy;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.manager.NodeDocument;
import io.skep.swarm.manager.NodeOutputs;
import io.skep.swarm.manager.NodeSpec;
import io.skep.swarm.node.model.Quorum;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Demotes and promotes each manager that advertises a stale address, so that it advertises its current one, and then
 * removes the address redirects from all hosts. The node that has just joined acts as the manager in the meantime, and
 * is temporarily promoted if it is a worker. Changes no role if every address is current.
 *
 * @param address the address of the node that has just joined
 */
public record RenewAddresses(Address address) implements Step {

    private static final Duration ROLE_CHANGE_TIMEOUT = Duration.ofMinutes(2);

    /** Returns the swarm, so that no two steps change a manager's address at once. */
    @Override
    public Address target() {
        return Cluster.ADDRESS;
    }

    @Override
    public String title() {
        return "Update the managers' advertised addresses";
    }

    /** Declares that the manager with the stale address is interrupted, because it is briefly demoted. */
    @Override
    public List<Effect> effects(PlanContext context) {
        List<Effect> effects = new ArrayList<>(List.of(new Effect.UpdatesNode(address)));
        StaleAddress.planned(context).ifPresent(manager -> effects.add(new Effect.InterruptsNode(manager)));
        return effects;
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        for (StaleAddress stale : StaleAddress.findAll(context)) {
            context.progress(stale.node().label() + " advertises " + stale.advertised() + ", but its address is "
                    + stale.current());
            renew(context, stale);
        }
        // Demote the stand-in even if no address was stale. An earlier attempt may have renewed the address and then
        // failed, leaving the stand-in promoted.
        if (NodeOutputs.stored(context, address).role().equals(NodeSpec.WORKER)) {
            demoteStandIn(context);
        }
        removeRedirects(context);
        return context.outputs(address);
    }

    /**
     * Demotes and promotes one manager. Requests go directly to the two engines involved, because the set of managers
     * changes along the way.
     */
    @RequiresEffect(Effect.InterruptsNode.class)
    private void renew(ApplyContext context, StaleAddress stale) throws RemoteException, InterruptedException {
        EngineApi standIn = HostEngines.api(context, address);
        EngineApi staleManager = HostEngines.api(context, stale.node());
        String standInId = NodeDocument.requiredId(context, address);
        String id = NodeDocument.requiredId(context, stale.node());
        if (!staleManager.node(standInId).isManager()) {
            staleManager.setNodeRole(standInId, NodeSpec.MANAGER);
            awaitRoleChange(
                    context, address, () -> staleManager.node(standInId), NodeView::isReachable, NodeView::describe);
        }
        requireQuorum(standIn, stale, id);
        standIn.setNodeRole(id, NodeSpec.WORKER);
        awaitRoleChange(
                context, stale.node(), () -> standIn.node(id), entry -> !entry.isRaftMember(), NodeView::describe);
        awaitRoleChange(
                context,
                stale.node(),
                () -> Membership.of(staleManager),
                membership -> !membership.isManager(),
                Membership::describe);
        standIn.setNodeRole(id, NodeSpec.MANAGER);
        awaitRoleChange(context, stale.node(), () -> standIn.node(id), NodeView::isReachable, NodeView::describe);
    }

    @RequiresEffect(Effect.InterruptsNode.class)
    private void demoteStandIn(ApplyContext context) throws RemoteException, InterruptedException {
        String id = NodeDocument.requiredId(context, address);
        Managers.execute(context, manager -> {
            if (manager.node(id).isManager()) {
                manager.setNodeRole(id, NodeSpec.WORKER);
            }
            return id;
        });
        awaitRoleChange(
                context,
                address,
                () -> Managers.executeOnce(context, manager -> manager.node(id)),
                entry -> !entry.isRaftMember(),
                NodeView::describe);
    }

    private static void requireQuorum(EngineApi standIn, StaleAddress stale, String id)
            throws RemoteException, InterruptedException {
        if (!Quorum.of(standIn.nodes(), id).hasQuorum()) {
            throw new RemoteException(
                    "Cannot demote and promote " + stale.node().label()
                            + " to update its address: the other managers have no quorum without it. Bring them back online first",
                    /* retryable= */ false);
        }
    }

    private static <T> void awaitRoleChange(
            ApplyContext context,
            Address node,
            RetryPolicy.Probe<T, RemoteException> probe,
            Predicate<T> changed,
            Function<T, String> description)
            throws RemoteException, InterruptedException {
        context.poll(
                ROLE_CHANGE_TIMEOUT, node.label() + ": the node did not change its role", probe, changed, description);
    }

    /**
     * Removes the redirects from all hosts. An unreachable host keeps a redirect for an address that is no longer used,
     * until it reboots.
     */
    private static void removeRedirects(ApplyContext context) throws RemoteException, InterruptedException {
        for (Address host : context.outputs(Kinds.HOST).keySet()) {
            try {
                // A writable connection would wait for a silent host to boot.
                context.connectReadOnly(host);
                AddressRedirect.removeAll(context.connect(host));
            } catch (RemoteException e) {
                context.progress(host.label() + ": an iptables redirect for a manager's previous address may remain: "
                        + FailureMessage.of(e));
            }
        }
    }
}
