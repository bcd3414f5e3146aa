package io.skep.swarm.service.supply;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.ArchiveSource;
import io.skep.plans.apply.PreloadStatus;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.failure.NextStep;
import io.skep.plans.image.RebuiltTags;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineError;
import io.skep.swarm.engineapi.RegistryAuth;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.PullFailure;
import io.skep.swarm.image.Registry;
import io.skep.swarm.image.build.ImageSearch;
import io.skep.swarm.image.transfer.ImageHolders;
import io.skep.swarm.manager.HostEngines;
import java.util.Optional;

/** Where a node gets an image that it lacks. */
public sealed interface ImageSource {

    /** Returns the source of an image. */
    static ImageSource of(ReadContext context, ImageName image) {
        if (image.isBuilt()) {
            return new FromBuild(image);
        }
        return RebuiltTags.isBuild(image.text()) || context.preloadStatus(image.text()) == PreloadStatus.PRELOADED
                ? new FromArchive(image)
                : new FromRegistry(image);
    }

    /** Gives a node the image, or fails with the cure. */
    void supply(ApplyContext context, Address node, RegistryAuth auth) throws RemoteException, InterruptedException;

    /** Returns why {@link #supply} is known to fail. Changes nothing. */
    Optional<Obstacle> obstacle(ReadContext context, Address node, RegistryAuth auth)
            throws RemoteException, InterruptedException;

    /**
     * Why a node cannot get an image.
     *
     * @param reason a clause
     * @param cure what the user can do, in sentences
     */
    record Obstacle(String reason, String cure) {}

    /** No registry has the image, so a node gets a copy from an engine that has it. */
    sealed interface FromEngine extends ImageSource {
        ImageName image();

        /** Returns what the user can do if no engine has the image. */
        String cure();

        @Override
        default void supply(ApplyContext context, Address node, RegistryAuth auth)
                throws RemoteException, InterruptedException {
            ImageSearch search = ImageSearch.run(context, image());
            search.source()
                    .orElseThrow(() -> new RemoteException(
                                    node.label() + " cannot get " + image().brief() + ": " + search.describeFailure(),
                                    /* retryable= */ !search.askedAllNodes())
                            .advising(NextStep.manual(cure())))
                    .copyTo(context, HostEngines.api(context, node));
        }

        @Override
        default Optional<Obstacle> obstacle(ReadContext context, Address node, RegistryAuth auth)
                throws InterruptedException {
            ImageSearch search = ImageSearch.run(context, image());
            return search.source().isPresent()
                    ? Optional.empty()
                    : Optional.of(new Obstacle(search.describeFailure(), cure()));
        }
    }

    /** skep has built the image, so only its builder and the nodes have it. */
    record FromBuild(ImageName image) implements FromEngine {
        @Override
        public String cure() {
            return "Run `skep apply`, which builds the image from its present source.";
        }
    }

    /** The image is in an archive, and a registry may have another one under that tag. A node's own archive comes before a copy, because
     * nodes of several architectures may each have their own build.
     */
    record FromArchive(ImageName image) implements FromEngine {

        @Override
        public void supply(ApplyContext context, Address node, RegistryAuth auth)
                throws RemoteException, InterruptedException {
            Optional<ArchiveSource> archives = context.archiveSource(node, image.text());
            if (archives.isPresent()) {
                archives.get().load(context);
            } else {
                FromEngine.super.supply(context, node, auth);
            }
        }

        @Override
        public Optional<Obstacle> obstacle(ReadContext context, Address node, RegistryAuth auth)
                throws InterruptedException {
            return context.archiveSource(node, image.text()).isPresent()
                    ? Optional.empty()
                    : FromEngine.super.obstacle(context, node, auth);
        }

        @Override
        public String cure() {
            return "Run `skep apply` without -target and -exclude, which loads its archive.";
        }
    }

    /** A registry has the image. If that fails, another node's copy will do, unless the name has a digest, which no copy carries. */
    record FromRegistry(ImageName image) implements ImageSource {

        @Override
        public void supply(ApplyContext context, Address node, RegistryAuth auth)
                throws RemoteException, InterruptedException {
            EngineApi engine = HostEngines.api(context, node);
            context.progress("pulling " + image.withoutDigest().text() + " on " + node.label());
            try {
                // Without a tag, the engine pulls every tag.
                engine.pull(image.hasDigest() ? image.text() : image.repository() + ":" + image.tag(), auth);
            } catch (RemoteException e) {
                if (e.retryable() && !(e instanceof EngineError)) {
                    throw e;
                }
                PullFailure failure = PullFailure.of(
                        image, e instanceof EngineError refusal ? refusal.engineMessage() : FailureMessage.of(e));
                holders(context)
                        .orElseThrow(() -> failure.toException(node.label()))
                        .copyTo(context, engine);
            }
        }

        @Override
        public Optional<Obstacle> obstacle(ReadContext context, Address node, RegistryAuth auth)
                throws RemoteException, InterruptedException {
            if (holders(context).isEmpty()
                    && Registry.lookUp(context, HostEngines.reader(context, node), image, auth)
                            instanceof Registry.LookupResult.Unresolved refusal) {
                return Optional.of(new Obstacle(
                        "it cannot be pulled (" + refusal.failure().answer() + ")",
                        refusal.failure().cure()));
            }
            return Optional.empty();
        }

        private Optional<ImageHolders> holders(ReadContext context) throws InterruptedException {
            return image.hasDigest()
                    ? Optional.empty()
                    : ImageSearch.run(context, image).source();
        }
    }
}
