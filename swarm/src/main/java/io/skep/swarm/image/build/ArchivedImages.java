package io.skep.swarm.image.build;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.format.Sha256;
import io.skep.plans.image.RebuiltTags;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Kinds;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.ImageView;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps the earlier images of a service that runs archives, for as long as a rollback can return to them. No registry has them, and
 * the archives may be gone. Each gets a tag that skep's pruning spares. Older ones lose that tag, and their {@link RebuiltTags}.
 */
record ArchivedImages(String serviceName, List<SwarmService> releases) {

    void retainWith(ImagePruner pruner) throws RemoteException, InterruptedException {
        ApplyContext context = pruner.context();
        EngineApi engine = pruner.engine();
        String repository = ImageSpec.namespace(context.ownership()) + "archived/"
                + Sha256.hex(serviceName).substring(0, 12);
        Set<ImageName> own = releases.stream()
                .filter(service -> service.name().equals(serviceName))
                .map(service -> new ImageName(service.image()))
                .filter(image -> !image.hasDigest() && !image.isBuilt())
                .collect(Collectors.toSet());
        Set<String> used = releases.stream()
                .flatMap(service -> Stream.of(service.image(), service.previousImage()))
                .map(name -> new ImageName(name).qualified())
                .collect(Collectors.toSet());
        Set<ImageName> retained = new HashSet<>();
        for (ImageName name : ImageView.list(engine).stream()
                .flatMap(image -> image.tags().stream())
                .toList()) {
            // A release that names a rebuilt tag itself ran the tag's first image.
            String tag = RebuiltTags.original(name.text());
            String released =
                    new ImageName(name.text().equals(RebuiltTags.ofFirst(tag)) ? tag : name.text()).qualified();
            if (own.stream()
                    .map(ImageName::qualified)
                    .anyMatch(image -> image.equals(released) || image.equals(name.qualified()))) {
                ImageName spared =
                        new ImageName(repository + ":" + Sha256.hex(name.text()).substring(0, 12));
                engine.post(name.tagPath(spared), EngineJson.object());
                retained.add(spared);
            } else if (RebuiltTags.isBuild(name.text())
                    && !used.contains(released)
                    && !used.contains(name.qualified())
                    && own.stream().anyMatch(name::hasRepositoryOf)
                    && !isPresentBuild(context, name)) {
                pruner.remove(name);
            }
        }
        pruner.prune(repository, retained);
    }

    /** Another service may be about to get it. */
    private static boolean isPresentBuild(ApplyContext context, ImageName name) {
        return context.outputs(Kinds.ENGINE).keySet().stream()
                .anyMatch(engine -> RebuiltTags.in(context.resolveDeferred(context.plannedSpec(engine)))
                        .containsValue(name.text()));
    }
}
