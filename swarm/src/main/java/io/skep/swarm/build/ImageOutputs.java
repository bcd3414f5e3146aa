package io.skep.swarm.build;

import io.skep.plans.core.model.Change;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.build.transfer.EngineLocation;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.Platform;
import java.util.Optional;

/** What the state records about the last successful build of an image. */
record ImageOutputs(Entries values) {
    static final String NAME = "name";
    static final String PREVIOUS = "previous";
    static final String BUILDER = "builder";
    static final String PRELOAD_DIGEST = "preload_digest";
    static final String REVISION = "revision";

    static ImageOutputs of(Observed observed) {
        return new ImageOutputs(observed instanceof Observed.Present present ? present.outputs() : Entries.NONE);
    }

    Optional<ImageName> name() {
        return Values.textOf(values, NAME).map(ImageName::new);
    }

    Optional<ImageName> previous() {
        return Values.textOf(values, PREVIOUS).map(ImageName::new);
    }

    EngineLocation builder() {
        return Values.textOf(values, BUILDER).map(EngineLocation::new).orElse(EngineLocation.LOCAL);
    }

    Platform platform() {
        return Platform.parse(Values.textOf(values, ImageSchema.PLATFORM).orElse(""));
    }

    String preloadDigest() {
        return Values.textOf(values, PRELOAD_DIGEST).orElse("");
    }

    String contextDigest() {
        return Values.textOf(values, ImageSchema.CONTEXT_DIGEST).orElse("");
    }

    long revision() {
        return Values.longOf(values, REVISION).orElse(0L);
    }

    /** Returns the revision after a change. A replacement gets a new name, so that services roll out the new build. */
    long revisionAfter(Change change) {
        return revision() + (change instanceof Change.Replace ? 1 : 0);
    }
}
