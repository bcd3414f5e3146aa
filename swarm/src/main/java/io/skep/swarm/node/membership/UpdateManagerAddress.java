package io.skep.swarm.node.membership;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.Effect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.NodeDocument;
import io.skep.swarm.manager.ObservedNode;
import io.skep.swarm.node.model.ForcedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Makes a swarm's only manager advertise the new address of its host. This restarts the manager's tasks. The step then
 * reconnects the workers, which still look for the manager at its previous address. Every node keeps its ID.
 *
 * @param address the node whose change includes this step: the manager, or a node that is about to join
 * @param manager the manager's node
 * @param spec the swarm's settings that the engine would otherwise reset
 * @param nodeSpec the addresses from the manager's spec
 */
public record UpdateManagerAddress(Address address, Address manager, Entries spec, Entries nodeSpec) implements Step {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /** Returns the swarm, so that no two steps change the manager's address at once. */
    @Override
    public Address target() {
        return Cluster.ADDRESS;
    }

    @Override
    public String title() {
        return "Make " + manager.label() + " advertise its new address";
    }

    /**
     * Declares which nodes may be interrupted. {@link RenewAddresses} needs a second node to act as the manager for a
     * moment. If a node is about to join, that node does so. Otherwise it may be any worker, so all nodes are declared.
     */
    @Override
    public List<Effect> effects(PlanContext context) {
        if (!address.equals(manager)) {
            return List.of(new Effect.InterruptsNode(manager));
        }
        return context.addresses(Kinds.NODE).stream()
                .<Effect>map(Effect.InterruptsNode::new)
                .toList();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        EngineApi engine = HostEngines.api(context, manager);
        ForcedCluster.readvertise(context, manager.host(), spec, nodeSpec);
        List<StaleAddress> staleAddresses = StaleAddress.findAll(context);
        if (staleAddresses.isEmpty() && address.equals(manager)) {
            // An earlier attempt may have renewed the address, and left its stand-in promoted and the redirects in
            // place.
            for (Address worker : runningWorkers(context).stream().limit(1).toList()) {
                new RenewAddresses(worker).run(context);
            }
        }
        for (StaleAddress stale : staleAddresses) {
            List<Address> workers = runningWorkers(context);
            List<Address> cutOff = notReady(context, engine, workers);
            // Without a worker, no node can stand in for the manager. If no worker is cut off and a node is about to
            // join, that node renews the address after its join.
            if (workers.isEmpty() || (cutOff.isEmpty() && !address.equals(manager))) {
                continue;
            }
            for (Address worker : workers) {
                AddressRedirect.add(context.connect(worker.host()), stale);
            }
            context.poll(
                    TIMEOUT,
                    "the workers did not reconnect to " + manager.label() + " at " + stale.current(),
                    () -> notReady(context, engine, workers),
                    List::isEmpty,
                    late -> "the manager is missing "
                            + late.stream().map(Address::label).collect(Collectors.joining(", ")));
            new RenewAddresses(workers.getFirst()).run(context);
        }
        return Entries.NONE;
    }

    /** Returns the nodes other than the manager that the refresh found joined, and that the plan does not remove. */
    private List<Address> runningWorkers(ApplyContext context) {
        List<Address> workers = new ArrayList<>();
        for (Address node : context.outputs(Kinds.NODE).keySet()) {
            boolean staysMember = context.observed(node) instanceof Observed.Present(Entries values, Entries _)
                    && ObservedNode.of(values).joined()
                    && context.observed(node.engine()) instanceof Observed.Present
                    && !context.isBeingRemoved(node);
            if (staysMember && !node.equals(manager)) {
                workers.add(node);
            }
        }
        return workers;
    }

    private static List<Address> notReady(ApplyContext context, EngineApi manager, List<Address> nodes)
            throws RemoteException, InterruptedException {
        Set<String> ready = manager.nodes().stream()
                .filter(NodeView::isReady)
                .map(NodeView::id)
                .collect(Collectors.toSet());
        return nodes.stream()
                .filter(node -> NodeDocument.storedId(context, node)
                        .filter(ready::contains)
                        .isEmpty())
                .toList();
    }
}
