package io.skep.swarm.image.build;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.format.Sha256;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.image.RebuiltTags;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.plans.warning.ProgressWarnings;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.document.ErrorText;
import io.skep.swarm.engineapi.document.KeptRelease;
import io.skep.swarm.engineapi.document.ObjectStep;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.ImageView;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Managers;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps the earlier images of a service that runs archives, for as long as a rollback can return to them. No registry has them, and
 * the archives may be gone. Each gets a tag that skep's pruning spares. Older ones lose that tag, and their {@link RebuiltTags}.
 */
public record RetainArchivedImages(Address address) implements ObjectStep, Step.Removal {

    /** Returns the step for an update that replaces an image which may have come from an archive. */
    public static Optional<Step> after(Change.Update update, PlanContext context) {
        boolean isNeeded = update.differences().stream()
                        .anyMatch(difference -> difference.path().equals("image"))
                && ImageType.ServiceImage.of(update.before())
                        .image()
                        .known()
                        .map(ImageName::new)
                        .filter(RetainArchivedImages::mayBeArchived)
                        .isPresent()
                && context.addresses(Kinds.ENGINE).stream()
                        .anyMatch(engine -> !Values.itemsOf(context.storedSpec(engine), "preload")
                                .isEmpty());
        return isNeeded ? Optional.of(new RetainArchivedImages(update.address())) : Optional.empty();
    }

    private static boolean mayBeArchived(ImageName image) {
        return !image.hasDigest() && !image.isBuilt();
    }

    @Override
    public String title() {
        return "Keep the earlier images of " + dockerName();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        List<SwarmService> releases = Managers.execute(
                context,
                manager -> Stream.concat(
                                SwarmService.list(manager).stream(),
                                KeptRelease.allServices(manager, context.ownership()).stream())
                        .toList());
        List<Address> nodes = context.outputs(Kinds.NODE).keySet().stream()
                .filter(node -> context.reachability(node.host()).engineAnswers() && !context.isBeingRemoved(node))
                .toList();
        FanOut.map(nodes, context.parallelism(), node -> {
            try {
                retainOn(context, HostEngines.api(context, node), releases);
            } catch (RemoteException e) {
                context.warnNow(
                        ProgressWarnings.CLEANUP_INCOMPLETE,
                        "the earlier images on " + node.label() + " were left as they are: " + ErrorText.of(e));
            }
            return node;
        });
        return Entries.NONE;
    }

    private void retainOn(ApplyContext context, EngineApi engine, List<SwarmService> releases)
            throws RemoteException, InterruptedException {
        String repository = ImageSpec.namespace(context.ownership()) + "archived/"
                + Sha256.hex(dockerName()).substring(0, 12);
        Set<ImageName> own = releases.stream()
                .filter(service -> service.name().equals(dockerName()))
                .map(service -> new ImageName(service.image()))
                .filter(RetainArchivedImages::mayBeArchived)
                .collect(Collectors.toSet());
        Set<String> used = releases.stream()
                .flatMap(service -> Stream.of(service.image(), service.previousImage()))
                .map(name -> new ImageName(name).qualified())
                .collect(Collectors.toSet());
        Set<ImageName> retained = new HashSet<>();
        ImagePruner pruner = new ImagePruner(context, engine);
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
        pruner.prune(repository, new ImagePruner.Retained(retained, /* isComplete= */ true));
    }

    /** Another service may be about to get it. */
    private static boolean isPresentBuild(ApplyContext context, ImageName name) {
        return context.outputs(Kinds.ENGINE).keySet().stream()
                .anyMatch(engine -> RebuiltTags.in(context.resolveDeferred(context.plannedSpec(engine)))
                        .containsValue(name.text()));
    }
}
