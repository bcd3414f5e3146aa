package io.skep.swarm.image.build;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.document.ErrorText;
import io.skep.swarm.image.context.BuildContext;
import io.skep.swarm.image.transfer.EngineImages;
import io.skep.swarm.image.transfer.EngineLocation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Reads an image's context for a plan. */
final class PinnedContext {
    private PinnedContext() {}

    /** Returns the attributes that say which files the plan builds: their digest, and those that it leaves out. */
    static Entries read(ReadContext context, Entries desired, RefreshTarget target)
            throws IOException, InterruptedException {
        ImageSpec spec = ImageSpec.of(desired);
        ImageOutputs built = ImageOutputs.of(target.outputs());
        BuildContext all =
                ImageSpec.of(desired.with(ImageSchema.LEFT_OUT, Value.NOTHING)).files(context.directory());
        // A file stays out once a run has read it, although the next run may be given another.
        List<String> named = Stream.concat(
                        spec.leftOut().stream(),
                        target.stored().stream().flatMap(stored -> ImageSpec.of(stored).leftOut().stream()))
                .toList();
        List<String> leftOut =
                named.stream().filter(all::has).distinct().sorted().toList();
        BuildContext files = all.without(leftOut);

        String digest = digest(context, files, built);
        // A context that needs BuildKit gets a distinct digest. The plain digest stays only if the context
        // is unchanged and the existing image did not come from the legacy builder, which ignored
        // BuildKit's features.
        if (files.buildKitFeature(ImageSpec.keys(spec.rawArgs())).isPresent()
                && (!digest.equals(built.contextDigest()) || hasLegacyBuild(context, built))) {
            digest = ImageSpec.withBuildKit(digest);
        }
        Entries pinned = Entries.NONE.with(ImageSchema.CONTEXT_DIGEST, Values.text(digest));
        return named.isEmpty() ? pinned : pinned.with(ImageSchema.LEFT_OUT, Values.texts(leftOut));
    }

    static Path memos(ReadContext context) {
        return context.dataDirectory().resolve("build-digests");
    }

    /** An image whose tag counted a version control directory keeps that tag until something in the context changes. */
    private static String digest(ReadContext context, BuildContext files, ImageOutputs built) throws IOException {
        Path memos = memos(context);
        String digest = ImageSpec.shorten(files.digest(memos));
        if (files.uncounted().isEmpty()
                || built.name().isEmpty()
                || ImageSpec.isFormOf(built.contextDigest(), digest)) {
            return digest;
        }
        String ofAll = ImageSpec.shorten(files.countingAll().digest(memos));
        return ImageSpec.isFormOf(built.contextDigest(), ofAll) ? ofAll : digest;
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
                context.progress("cannot tell how " + location.label() + " got its image: " + ErrorText.of(e));
            }
        }
        return false;
    }
}
