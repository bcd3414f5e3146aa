package io.skep.swarm.service.release;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.TaskTemplate;
import io.skep.swarm.network.SwarmNetwork;
import io.skep.swarm.secret.ContentKind;
import io.skep.swarm.secret.SwarmContent;
import io.skep.swarm.service.mount.KeptVolumes;
import io.skep.swarm.service.supply.ImageCheck;
import io.skep.swarm.service.supply.ImageNeed;
import io.skep.swarm.service.supply.ImageSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds what a kept release needs, and the cluster no longer has. */
final class RollbackObstacles {
    private final ImageCheck images;
    private final Set<String> objectIds = new HashSet<>();

    RollbackObstacles(ReadContext context, EngineReader manager, List<SwarmContent> secrets)
            throws RemoteException, InterruptedException {
        images = new ImageCheck(context, manager);
        secrets.forEach(secret -> objectIds.add(secret.id()));
        SwarmContent.list(manager, ContentKind.CONFIG).forEach(config -> objectIds.add(config.id()));
        SwarmNetwork.list(manager).forEach(network -> objectIds.add(network.id()));
    }

    /** Returns why a service cannot go back, as a clause, or empty if it can. */
    Optional<String> find(ReleaseState.Member member, ServiceRollback rollback)
            throws RemoteException, InterruptedException {
        TaskTemplate kept = rollback.kept().template();
        if (rollback.kept().mode() != rollback.running().mode()) {
            return Optional.of("it has another mode now");
        } else if (!objectIds.containsAll(
                TaskTemplate.of(rollback.restoredSpec()).contentIds())) {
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
        ImageNeed need = rollback.imageNeed(member.spec());
        // The cure for a lost build is to build again, but today's source is not that of the earlier release.
        return need.image().isBuilt()
                ? images.obstacle(need, images.lacking(need)).map(ImageSource.Obstacle::reason)
                : images.obstacle(need);
    }

    private static List<String> volumesOf(TaskTemplate template) {
        return template.mounts().stream()
                .filter(mount ->
                        mount.type().equals("volume") && !mount.source().isEmpty())
                .map(TaskTemplate.Mount::source)
                .filter(volume -> !KeptVolumes.isGeneratedName(volume))
                .collect(Collectors.toCollection(ArrayList::new));
    }
}
