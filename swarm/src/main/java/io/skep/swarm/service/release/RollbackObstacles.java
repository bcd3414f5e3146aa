package io.skep.swarm.service.release;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.document.TaskTemplate;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.ImageView;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.NodeOutputs;
import io.skep.swarm.manager.NodeStanding;
import io.skep.swarm.network.SwarmNetwork;
import io.skep.swarm.secret.ContentKind;
import io.skep.swarm.secret.SwarmContent;
import io.skep.swarm.service.mount.KeptVolumes;
import io.skep.swarm.service.placement.Placement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds what a kept release needs, and the cluster no longer has. */
final class RollbackObstacles {
    private final ReadContext context;
    private final EngineReader manager;
    private final Set<String> objectIds = new HashSet<>();

    RollbackObstacles(ReadContext context, EngineReader manager) throws RemoteException, InterruptedException {
        this.context = context;
        this.manager = manager;
        for (ContentKind kind : ContentKind.values()) {
            SwarmContent.list(manager, kind).forEach(content -> objectIds.add(content.id()));
        }
        SwarmNetwork.list(manager).forEach(network -> objectIds.add(network.id()));
    }

    /** Returns why a service cannot go back, as a clause, or empty if it can. */
    Optional<String> find(ServiceRollback rollback) throws RemoteException, InterruptedException {
        TaskTemplate kept = rollback.kept().template();
        if (rollback.kept().mode() != rollback.running().mode()) {
            return Optional.of("it has another mode now");
        } else if (!objectIds.containsAll(kept.contentIds())) {
            return Optional.of("a secret or config that it had has been removed");
        } else if (!objectIds.containsAll(kept.networkIds())) {
            return Optional.of("a network that it was on has been removed or replaced");
        }
        List<String> volumes = volumesOf(kept);
        volumes.removeAll(volumesOf(rollback.running().template()));
        if (!volumes.isEmpty()) {
            return Optional.of(
                    "it no longer mounts the volume " + volumes.getFirst() + ", which may be gone or on another host");
        }
        List<String> lacking = rollback.changesImage() ? nodesWithoutBuiltImage(rollback) : List.of();
        return lacking.isEmpty()
                ? Optional.empty()
                : Optional.of("its built image is missing on " + String.join(", ", lacking));
    }

    private static List<String> volumesOf(TaskTemplate template) {
        return template.mounts().stream()
                .filter(mount ->
                        mount.type().equals("volume") && !mount.source().isEmpty())
                .map(TaskTemplate.Mount::source)
                .filter(volume -> !KeptVolumes.isGeneratedName(volume))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /** No registry has an image that skep has built, so a node that joined after the release cannot run it. */
    private List<String> nodesWithoutBuiltImage(ServiceRollback rollback) throws RemoteException, InterruptedException {
        ImageName image = new ImageName(rollback.kept().image());
        List<String> lacking = new ArrayList<>();
        for (NodeView member : image.isBuilt() ? manager.nodes() : List.<NodeView>of()) {
            Optional<Address> node = NodeOutputs.nodeWithId(context, member.id())
                    .filter(found -> Placement.of(rollback.running()).isEligible(member)
                            && NodeStanding.of(context, found).serves());
            if (node.isPresent()
                    && ImageView.find(HostEngines.reader(context, node.get()), image)
                            .isEmpty()) {
                lacking.add(node.get().label());
            }
        }
        return lacking;
    }
}
