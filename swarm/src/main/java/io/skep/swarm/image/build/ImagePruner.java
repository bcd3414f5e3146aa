package io.skep.swarm.image.build;

import static io.skep.plans.warning.ProgressWarnings.CLEANUP_INCOMPLETE;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.Backoff;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineError;
import io.skep.swarm.engineapi.document.ErrorText;
import io.skep.swarm.engineapi.document.KeptRelease;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.ImageView;
import io.skep.swarm.image.transfer.EngineImages;
import io.skep.swarm.image.transfer.EngineLocation;
import io.skep.swarm.manager.Managers;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Removes the builds that are no longer needed from one engine. An image that a container runs always stays. */
record ImagePruner(ApplyContext context, EngineApi engine) {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);

    /** Returns the services as they run and as a rollback can restore them, or empty if the managers cannot say. */
    static Optional<List<SwarmService>> releases(ApplyContext context) throws InterruptedException {
        Managers.SearchResult search = Managers.find(context);
        if (!(search instanceof Managers.SearchResult.Reached reached)) {
            return search instanceof Managers.SearchResult.NoSwarm ? Optional.of(List.of()) : Optional.empty();
        }
        try {
            return Optional.of(KeptRelease.withRunning(reached.engine(), context.ownership()));
        } catch (RemoteException e) {
            context.warnNow(
                    CLEANUP_INCOMPLETE,
                    "old images are kept, because the services cannot be listed: " + ErrorText.of(e));
            return Optional.empty();
        }
    }

    /** Returns the current and the previous build, and every build that a release runs or would roll back to. */
    static Set<ImageName> retained(ImageOutputs image, List<SwarmService> releases) {
        ImageName current = image.name().orElseThrow();
        Set<ImageName> names = new LinkedHashSet<>(List.of(current));
        image.previous().ifPresent(names::add);
        releases.stream()
                .flatMap(service -> Stream.of(service.image(), service.previousImage()))
                .map(ImageName::new)
                .filter(name -> name.repository().equals(current.repository()))
                .forEach(names::add);
        return names;
    }

    /** Removes the builds of an image that are not {@link #retained}. */
    void pruneBuilds(ImageOutputs image, List<SwarmService> releases) throws RemoteException, InterruptedException {
        prune(image.name().orElseThrow().repository(), retained(image, releases));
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
                    CLEANUP_INCOMPLETE, "local copies of " + repository + " are not removed: " + ErrorText.of(e));
        }
    }
}
