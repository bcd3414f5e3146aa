package io.skep.swarm.image.build;

import static io.skep.plans.warning.ProgressWarnings.CLEANUP_INCOMPLETE;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.format.Sha256;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.image.RebuiltTags;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Kinds;
import io.skep.plans.retry.Backoff;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineError;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.KeptRelease;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.image.ImageKeeper;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.ImageView;
import io.skep.swarm.image.transfer.EngineImages;
import io.skep.swarm.image.transfer.EngineLocation;
import io.skep.swarm.manager.Managers;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Removes the builds that are no longer needed from one engine. An image that a container runs always stays. */
public record ImagePruner(ApplyContext context, EngineApi engine) {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);

    /** The services as they run, and as a rollback can restore them. */
    public record Releases(List<SwarmService> running, List<SwarmService> kept) {

        public static final Releases NONE = new Releases(List.of(), List.of());

        /** Returns empty if the managers cannot say. */
        public static Optional<Releases> read(ApplyContext context) throws InterruptedException {
            try {
                Optional<Managers.SearchResult.Reached> manager = Managers.require(context);
                return Optional.of(
                        manager.isEmpty() ? NONE : read(context, manager.get().engine()));
            } catch (RemoteException e) {
                context.warnNow(
                        CLEANUP_INCOMPLETE,
                        "old images are kept, because the services cannot be listed: " + FailureMessage.of(e));
                return Optional.empty();
            }
        }

        public static Releases read(ApplyContext context, EngineReader manager)
                throws RemoteException, InterruptedException {
            return new Releases(SwarmService.list(manager), KeptRelease.allServices(manager, context.ownership()));
        }

        public Stream<SwarmService> all() {
            return Stream.concat(running.stream(), kept.stream());
        }

        /** Returns every image that a release runs or would roll back to. */
        public Stream<ImageName> images() {
            return all().flatMap(service -> Stream.of(service.image(), service.previousImage()))
                    .map(ImageName::new);
        }

        boolean run(ImageName image) {
            return running.stream().anyMatch(service -> service.image().equals(image.text()));
        }
    }

    /** Returns the current and the previous build, and every build of the releases. */
    static Set<ImageName> retained(ImageOutputs image, Releases releases) {
        ImageName current = image.name().orElseThrow();
        Set<ImageName> names = new LinkedHashSet<>(List.of(current));
        image.previous().ifPresent(names::add);
        releases.images().filter(current::hasRepositoryOf).forEach(names::add);
        return names;
    }

    /** Prunes the image of which a name is some build. */
    public void pruneBuildsOf(ImageName build, Releases releases) throws RemoteException, InterruptedException {
        Optional<ImageOutputs> image = ImageOutputs.find(context, build);
        if (image.isPresent()) {
            pruneBuilds(image.get(), releases);
        }
    }

    /** Removes the builds of an image that are not {@link #retained}, and stops the keepers of the other old ones. */
    void pruneBuilds(ImageOutputs image, Releases releases) throws RemoteException, InterruptedException {
        ImageName current = image.name().orElseThrow();
        for (ImageKeeper keeper : ImageKeeper.list(engine, current::hasRepositoryOf)) {
            if (!keeper.image().equals(current) && !releases.run(keeper.image())) {
                keeper.stop(engine);
            }
        }
        prune(current.repository(), retained(image, releases));
    }

    /**
     * Keeps the earlier images of a service that runs archives, for as long as a rollback can return to them. No registry has them, and
     * the archives may be gone. Each gets a tag that skep's pruning spares. Older ones lose that tag, and their {@link RebuiltTags}.
     */
    public void pruneArchived(String serviceName, Releases releases) throws RemoteException, InterruptedException {
        String repository = ImageSpec.namespace(context.ownership()) + "archived/"
                + Sha256.hex(serviceName).substring(0, 12);
        Set<ImageName> own = releases.all()
                .filter(service -> service.name().equals(serviceName))
                .map(service -> new ImageName(service.image()))
                .filter(image -> !image.hasDigest() && !image.isBuilt())
                .collect(Collectors.toSet());
        Set<ImageName> retained = new HashSet<>();
        for (ImageName name : new EngineImages(engine).tags()) {
            if (own.stream().anyMatch(released -> ran(released, name))) {
                ImageName spared =
                        new ImageName(repository + ":" + Sha256.hex(name.text()).substring(0, 12));
                engine.post(name.tagPath(spared), EngineJson.object());
                retained.add(spared);
            } else if (RebuiltTags.isBuild(name.text())
                    && releases.images().noneMatch(released -> ran(released, name))
                    && own.stream().anyMatch(name::hasRepositoryOf)
                    && !isPresentBuild(name)) {
                remove(name);
            }
        }
        prune(repository, retained);
    }

    /** Returns whether a release ran the image with this tag. One that names a rebuilt tag itself ran the tag's first image. */
    private static boolean ran(ImageName released, ImageName tag) {
        return tag.qualified().equals(released.qualified())
                || tag.qualified().equals(RebuiltTags.ofFirst(released.qualified()));
    }

    /** Another service may be about to get it. */
    private boolean isPresentBuild(ImageName name) {
        return context.outputs(Kinds.ENGINE).keySet().stream()
                .anyMatch(address -> RebuiltTags.in(context.resolveDeferred(context.plannedSpec(address)))
                        .containsValue(name.text()));
    }

    /** Removes the other builds of a repository. */
    void prune(String repository, Set<ImageName> retained) throws RemoteException, InterruptedException {
        EngineImages images = new EngineImages(engine);
        for (ImageName name : images.built()) {
            if (name.repository().equals(repository) && !retained.contains(name) && !images.isRunning(name)) {
                remove(name);
            }
        }
    }

    /** Removes every build of a repository, and the stages that it was built from. */
    void removeRepository(String repository) throws RemoteException, InterruptedException {
        removeAll(repository + ":");
        removeAll(repository + BuildCache.STAGES + ":");
    }

    /** Removes every build whose name starts with the prefix, once the tasks that are shutting down have stopped. */
    void removeAll(String prefix) throws RemoteException, InterruptedException {
        EngineImages images = new EngineImages(engine);
        for (ImageName name : images.built()) {
            if (name.text().startsWith(prefix)) {
                Backoff backoff = context.backoff(STOP_TIMEOUT, Duration.ofMillis(700));
                boolean running = images.isRunning(name);
                while (running && backoff.awaitNext()) {
                    running = images.isRunning(name);
                }
                if (running) {
                    context.warnNow(
                            CLEANUP_INCOMPLETE,
                            name.text() + " stays on " + engine.host() + ", where a container runs it");
                } else {
                    remove(name);
                }
            }
        }
    }

    /**
     * Removes an image by name, and then by ID if it remains without a tag. With the containerd
     * store, removing the name only untags an image that an ended task's container still refers to.
     */
    @RequiresEffect(Effect.RemovesObject.class)
    void remove(ImageName name) throws RemoteException, InterruptedException {
        Optional<ImageName> id = ImageView.find(engine, name).map(ImageView::id);
        ImageKeeper.remove(engine, ImageKeeper.list(engine, name::equals));
        engine.delete(name.removalPath());
        if (id.isEmpty()
                || ImageView.find(engine, id.get())
                        .filter(image -> image.tags().isEmpty())
                        .isEmpty()) {
            return;
        }
        try {
            engine.delete(id.get().removalPath());
        } catch (EngineError e) {
            // A conflict means that another image is built on this one, and still needs its layers.
            if (e.status() != 409) {
                throw e;
            }
        }
    }

    /**
     * Removes a repository's builds from the local engine. A failure is only a warning, because the
     * machine that runs skep may have no engine.
     */
    static void removeLocalCopies(ApplyContext context, String repository) throws InterruptedException {
        try {
            new ImagePruner(context, EngineLocation.LOCAL.api(context)).removeRepository(repository);
        } catch (RemoteException e) {
            context.warnNow(
                    CLEANUP_INCOMPLETE, "local copies of " + repository + " are not removed: " + FailureMessage.of(e));
        }
    }
}
