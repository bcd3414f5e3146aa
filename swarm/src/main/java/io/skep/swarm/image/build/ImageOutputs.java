package io.skep.swarm.image.build;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Named;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.Platform;
import io.skep.swarm.image.transfer.EngineLocation;
import java.util.Optional;

/** What the state records about the last successful build of an image. */
record ImageOutputs(
        @Named("name") Optional<String> currentName,
        @Named("previous") Optional<String> previousName,
        @Named("builder") Optional<String> builderId,
        @Named("platform") String platformName,
        String preloadDigest,
        String contextDigest,
        long revision) {
    static final String NAME = "name";
    static final String PREVIOUS = "previous";
    static final String BUILDER = "builder";
    static final String PRELOAD_DIGEST = "preload_digest";
    static final String REVISION = "revision";

    private static final SpecReader<ImageOutputs> READER = SpecReader.of(ImageOutputs.class);

    /** Returns the outputs of the image of which a name is some build. */
    static Optional<ImageOutputs> find(ReadContext context, ImageName build) {
        return context.outputs(ImageType.KIND).values().stream()
                .map(ImageOutputs::of)
                .filter(outputs -> outputs.name().map(ImageName::repository).equals(Optional.of(build.repository())))
                .findFirst();
    }

    static ImageOutputs of(Entries outputs) {
        return READER.read(outputs);
    }

    static ImageOutputs of(Observed observed) {
        return of(observed.outputsOrNone());
    }

    Optional<ImageName> name() {
        return currentName.map(ImageName::new);
    }

    Optional<ImageName> previous() {
        return previousName.map(ImageName::new);
    }

    EngineLocation builder() {
        return builderId.map(EngineLocation::new).orElse(EngineLocation.LOCAL);
    }

    Platform platform() {
        return Platform.parse(platformName);
    }

    /** Returns the revision after a change. A replacement gets a new name, so that services roll out the new build. */
    long revisionAfter(Change change) {
        return revision() + (change instanceof Change.Replace ? 1 : 0);
    }
}
