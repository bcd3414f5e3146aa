package io.skep.swarm.image.build;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.image.context.BuildContext;
import io.skep.swarm.image.transfer.EngineImages;
import io.skep.swarm.image.transfer.EngineLocation;
import java.io.IOException;
import java.util.Optional;

/**
 * Keeps the digest that an earlier release gave an image, and so its tag, until something in the context changes. Those releases
 * counted version control directories, and gave a context that needs BuildKit the plain digest.
 */
final class ImageDigestMigration {
    private ImageDigestMigration() {}

    /**
     * Returns the digest to plan with if the context is that of the built image. An image of the legacy builder, which
     * ignored BuildKit's features, gets another one, and so is built again.
     *
     * @param plain the context's digest as it is counted today
     */
    static Optional<String> keptDigest(
            ReadContext context, BuildContext files, String plain, boolean needsBuildKit, ImageOutputs built)
            throws IOException, InterruptedException {
        if (built.name().isEmpty()) {
            return Optional.empty();
        }
        String stored = built.contextDigest();
        String counted = files.uncounted().isEmpty() || ImageSpec.isFormOf(stored, plain)
                ? plain
                : ImageSpec.shorten(files.countingAll().digest(PinnedContext.memos(context)));
        if (!ImageSpec.isFormOf(stored, counted)) {
            return Optional.empty();
        }
        return Optional.of(
                needsBuildKit && (!counted.equals(stored) || hasLegacyBuild(context, built))
                        ? ImageSpec.withBuildKit(counted)
                        : counted);
    }

    /** Returns whether a digest is one that {@link #keptDigest} has kept for these files. */
    static boolean isKeptFor(String digest, BuildContext files) throws IOException {
        return ImageSpec.isFormOf(digest, ImageSpec.shortDigest(files.countingAll()));
    }

    /**
     * Returns whether an engine reports that the legacy builder built the image. An unreachable
     * engine is skipped, and the next plan queries it again.
     */
    private static boolean hasLegacyBuild(ReadContext context, ImageOutputs built) throws InterruptedException {
        for (EngineLocation location : ImageSearch.locations(context, built)) {
            try {
                if (new EngineImages(location.reader(context))
                        .isLegacyBuild(built.name().orElseThrow())) {
                    return true;
                }
            } catch (RemoteException e) {
                context.progress("cannot tell how " + location.label() + " got its image: " + FailureMessage.of(e));
            }
        }
        return false;
    }
}
