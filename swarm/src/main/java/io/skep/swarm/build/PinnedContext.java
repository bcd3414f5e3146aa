package io.skep.swarm.build;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.build.context.BuildContext;
import io.skep.swarm.build.transfer.EngineImages;
import io.skep.swarm.build.transfer.EngineLocation;
import io.skep.swarm.document.ErrorText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The digest under which a plan builds an image's context, and what the user should know about that build.
 */
record PinnedContext(String digest, List<Diagnostic> warnings) {
    /**
     * Reads the context.
     *
     * @param built the outputs in the state
     */
    static PinnedContext read(ReadContext context, ImageSpec spec, ImageOutputs built, String subject)
            throws IOException, InterruptedException {
        BuildContext files = spec.files(context.directory());
        String digest = ImageSpec.shortDigest(files);
        List<Diagnostic> warnings = new ArrayList<>();
        Optional<String> feature = files.buildKitFeature(ImageSpec.keys(spec.rawArgs()));
        if (feature.isPresent() && !digest.equals(built.contextDigest())) {
            digest = ImageSpec.withBuildKit(digest);
        } else if (feature.isPresent() && hasLegacyBuild(context, built)) {
            digest = ImageSpec.withBuildKit(digest);
            warnings.add(Diagnostic.warning(
                    "Image was built without BuildKit",
                    subject + " uses " + feature.get()
                            + ", which Docker's legacy builder ignored. It is built again."));
        }
        List<String> repositories = files.versionControlDirectories();
        if (!digest.equals(built.contextDigest()) && !repositories.isEmpty()) {
            warnings.add(Diagnostic.warning(
                            "Build context includes " + repositories.getFirst(),
                            "The context of " + subject + " includes " + String.join(", ", repositories)
                                    + ". A command that changes no source, such as `git status` or `git fetch`, therefore causes a build and a rollout.")
                    .withHint("Unless the build reads it, list it in .dockerignore."));
        }
        return new PinnedContext(digest, warnings);
    }

    /** An engine that cannot be asked proves nothing. The next plan asks it again. */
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
