package io.skep.swarm.node.drain;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.document.ErrorText;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.RegistryAuth;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.Registry;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.NodeOutputs;
import io.skep.swarm.node.drain.TaskEvacuation.DrainReason;
import io.skep.swarm.node.model.NodeDocument;
import io.skep.swarm.node.model.PreDrainSnapshot;
import io.skep.swarm.node.model.Quorum;
import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Drains a node whose engine is about to be changed, and waits until its tasks run elsewhere. A manager is drained only
 * if the other managers have a quorum without it. Services that may surge start their extra tasks before the node's
 * tasks are stopped. If no other node can run the extra tasks, the step fails without draining.
 *
 * @param surge which services may start extra tasks, as defined by {@link io.skep.swarm.cluster.UpgradePolicy}
 */
public record DrainForUpgrade(Address address, String surge) implements ClusterStep {
    /** Bounds the pulls in a large swarm, unless a service has more tasks to move. */
    private static final int MAX_NODES_PER_SERVICE = 10;

    @Override
    public String title() {
        return "Drain " + address.label() + " before its engine restarts";
    }

    @Override
    public boolean isDisruptive() {
        return true;
    }

    @Override
    public boolean isInterruptible() {
        return true;
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        Optional<NodeView> entry = NodeDocument.findEntry(context, address);
        if (entry.isEmpty()) {
            return Entries.NONE;
        }
        String id = entry.get().id();
        List<NodeView> nodes = Managers.execute(context, EngineApi::nodes);
        // Pulls can take minutes, so they come before the checks that must still hold when the drain begins.
        prefetchImages(context, id, nodes);
        if (entry.get().isManager()) {
            Quorum.awaitQuorumWithout(context, address.label(), id);
        }
        if (nodes.size() == 1) {
            context.progress(address.label() + " is the only node, so its tasks stop while its engine is changed");
            return Entries.NONE;
        }
        List<String> losses = TaskEvacuation.losses(context, id);
        if (!losses.isEmpty()) {
            throw new RemoteException(
                    address.label() + " was not drained: " + String.join("; ", losses) + ". "
                            + TaskEvacuation.LOSS_ADVICE,
                    false);
        }
        new TaskEvacuation(address, surge, DrainReason.ENGINE)
                .evacuate(context, id, PreDrainSnapshot.required(context, address))
                .forEach(service -> context.progress("warning: service " + service.describe() + " until "
                        + address.label() + " is back, because no other node can run its tasks"));
        if (entry.get().isManager()) {
            // Check again, because another manager may have become unreachable during the drain.
            Quorum.awaitQuorumWithout(context, address.label(), id);
        }
        return Entries.NONE;
    }

    /**
     * Pulls the images of a node's tasks on the nodes that may take those tasks over, so that a drained task does not wait
     * for a download. A failed pull is only a warning, because the swarm may have credentials that this machine lacks.
     */
    private static void prefetchImages(ApplyContext context, String nodeId, List<NodeView> nodes)
            throws RemoteException, InterruptedException {
        List<DisplacedService> services =
                Managers.execute(context, manager -> DisplacedService.findAll(manager, context, List.of(nodeId)));
        Map<Address, List<DisplacedService>> servicesByNode = new TreeMap<>();
        for (DisplacedService service : services) {
            // The scheduler prefers nodes without a task of the service. The others have the image already.
            nodes.stream()
                    .filter(Placement.of(service.service().spec())::isEligible)
                    .map(NodeView::id)
                    .filter(id -> service.status().runningOn(id) == 0)
                    .flatMap(id -> context.findByOutput(Kinds.NODE, NodeOutputs.NODE_ID, id).stream())
                    .sorted()
                    .limit(Math.max(MAX_NODES_PER_SERVICE, service.status().runningOn(nodeId)))
                    .forEach(node -> servicesByNode
                            .computeIfAbsent(node, _ -> new ArrayList<>())
                            .add(service));
        }
        FanOut.map(List.copyOf(servicesByNode.entrySet()), entry -> pullAll(context, entry.getKey(), entry.getValue()))
                .forEach(warnings -> warnings.forEach(context::progress));
    }

    /** Returns a warning for each failure. */
    private static List<String> pullAll(ApplyContext context, Address node, List<DisplacedService> services)
            throws InterruptedException {
        List<String> warnings = new ArrayList<>();
        try {
            EngineApi engine = HostEngines.api(context, node);
            Set<ImageName> seen = new HashSet<>();
            for (DisplacedService service : services) {
                ImageName image = imageOf(service);
                if (image.isWellFormed()
                        && seen.add(image)
                        && engine.find(ApiPath.to("/images", (image.text() + "/json").split("/", -1)))
                                .isEmpty()) {
                    context.progress("pulling " + image.withoutDigest().text() + " on " + node.label());
                    try {
                        engine.pull(image.text(), auth(context, service, image));
                    } catch (RemoteException e) {
                        warnings.add("warning: the image of service "
                                + service.status().name() + " was not pulled before the drain: " + ErrorText.of(e));
                    }
                }
            }
        } catch (RemoteException e) {
            warnings.add("warning: no images were pulled on " + node.label() + " before the drain: " + ErrorText.of(e));
        }
        return warnings;
    }

    /** Adds the default tag if there is none, because the engine would pull every tag. */
    private static ImageName imageOf(DisplacedService service) {
        String name = service.service().image();
        return new ImageName(name.lastIndexOf(':') > name.lastIndexOf('/') ? name : name + ":latest");
    }

    /** Sends credentials only for a service whose credentials skep gives to the swarm anyway. */
    private static RegistryAuth auth(ApplyContext context, DisplacedService service, ImageName image)
            throws RemoteException, InterruptedException {
        boolean shared = context
                .findByOutput(Kinds.SERVICE, "service_id", service.status().id())
                .stream()
                .anyMatch(address -> context.observed(address) instanceof Observed.Present present
                        && ServiceSpec.of(present.values()).registryAuth());
        return shared ? Registry.authFor(context, image) : RegistryAuth.NONE;
    }
}
