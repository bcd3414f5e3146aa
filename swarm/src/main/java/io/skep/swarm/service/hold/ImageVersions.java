package io.skep.swarm.service.hold;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.image.RebuiltTags;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.build.BuiltCode;
import io.skep.swarm.image.build.ImageSchema;
import io.skep.swarm.image.build.ImageType;
import io.skep.swarm.service.release.HeldValues.Image;
import io.skep.swarm.service.spec.ImagePolicy;
import io.skep.swarm.service.spec.ServiceSpec;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Judges whether the topology gives a service new code. Not thread-safe. */
final class ImageVersions {
    /** Starts the digest that stands for a sensitive image. */
    private static final String HIDDEN = "#";

    /** The code of a build that no digest matches. */
    private static final String UNRECORDED = "unrecorded";

    private final Topology topology;
    private final PlanContext draft;
    private final HoldBasis basis;
    private final ReadContext reads;
    private final Map<Address, Optional<BuiltCode>> codes = new HashMap<>();

    /** Which code the topology has. */
    enum Version {
        ROLLED_BACK,
        GOOD,
        NEW
    }

    ImageVersions(Topology topology, HoldBasis basis, ReadContext reads) {
        this.topology = topology;
        this.draft = basis.draft();
        this.basis = basis;
        this.reads = reads;
    }

    /** Returns what a note keeps of an image. */
    String identify(Value image) {
        return OpaqueValues.isSecret(image)
                ? HIDDEN + new SecretDigest(reads.ownership().lineage()).of(Values.revealed(image))
                : OpaqueValues.texts(image).findFirst().orElse("");
    }

    /** Describes the image that a rolled-back release gave a service, and the one that runs. */
    Image describe(Address service, Value bad, Optional<Value> good) {
        String name = identify(bad);
        String code = new ImageName(name).isBuilt() ? recorded(name).orElseGet(() -> assumedCode(service, name)) : "";
        return new Image(
                name,
                code,
                good.map(this::identify).filter(other -> !isSame(name, other)).orElse(""));
    }

    /** Nothing tells an edit of the code from one of the settings in a build without a record. The hold then lasts. */
    private String assumedCode(Address service, String name) {
        return buildOf(service)
                .flatMap(this::codeOf)
                .filter(code -> code.hasSettings() || name.equals(plannedName(service)))
                .map(code -> code.digests().getFirst())
                .orElse(UNRECORDED);
    }

    /** A name without a digest stands for any. */
    static boolean isSame(String first, String second) {
        ImageName one = new ImageName(first);
        ImageName other = new ImageName(second);
        return (one.hasDigest() && other.hasDigest())
                ? one.equals(other)
                : one.withoutDigest().equals(other.withoutDigest());
    }

    /** Returns whether a rollback has taken code back, and not just a build of the same code with other settings. */
    boolean holdsCode(Image image) {
        return image.isHeld() && !recorded(image.good()).equals(Optional.of(image.code()));
    }

    /** Compares the image that the topology has for a service with those of a hold. */
    Version judge(Address service, Image image) {
        String planned = plannedName(service);
        Optional<Address> build = buildOf(service);
        if (build.isPresent()) {
            return image.isHeld() && planned.equals(image.good()) ? Version.GOOD : judgeBuild(build.get(), image);
        }
        ServiceSpec written = ServiceSpec.of(topology.spec(service));
        boolean namesDigest = new ImageName(identify(written.rawImage())).hasDigest();
        boolean isGood = image.isHeld() && isSame(planned, image.good());
        // A tag that stands for the good digest may only mean that the registry has not answered.
        boolean comparesDigests = namesDigest || (written.resolveImage().is(ImagePolicy.ALWAYS) && !isGood);
        String named = comparesDigests
                ? planned
                : new ImageName(planned).withoutDigest().text();
        if (isSame(named, image.bad())) {
            return Version.ROLLED_BACK;
        }
        return image.isHeld() && isSame(named, image.good()) ? Version.GOOD : Version.NEW;
    }

    private Version judgeBuild(Address build, Image image) {
        Optional<BuiltCode> code = codeOf(build);
        if (image.code().isEmpty() || hasNewBase(build)) {
            return Version.NEW;
        } else if (code.isEmpty() || code.get().digests().contains(image.code())) {
            return Version.ROLLED_BACK;
        }
        return recorded(image.good()).filter(code.get().digests()::contains).isPresent() ? Version.GOOD : Version.NEW;
    }

    /** Returns whether the same source would be built in another way. */
    boolean hasNewRecipe(Address build) {
        boolean hasBase = draft.dependencies(build).stream().anyMatch(base -> base.is(Kinds.IMAGE));
        if (basis.isOverwritten(build)) {
            return basis.differs(
                    build, hasBase ? Stream.of(ImageSchema.PRELOAD) : Stream.of(ImageSchema.PRELOAD, ImageSchema.ARGS));
        }
        return draft.change(build) instanceof Change.Replace
                || draft.differences(build).stream()
                        .anyMatch(difference -> difference.path().equals(ImageSchema.PRELOAD)
                                || (difference.path().startsWith(ImageSchema.ARGS) && !hasBase));
    }

    /** Returns whether an image that this one is built from has other code than at its last build. */
    private boolean hasNewBase(Address build) {
        return draft.dependencies(build).stream()
                .filter(base -> base.is(Kinds.IMAGE))
                .anyMatch(base -> hasNewBase(base)
                        || basis.name(base)
                                .flatMap(this::recorded)
                                .flatMap(last -> codeOf(base)
                                        .filter(code -> !code.digests().contains(last)))
                                .isPresent());
    }

    /** Returns false if the topology builds the images of two services with different arguments. */
    boolean haveSameArguments(Address service, Address other) {
        return Stream.of(service, other)
                        .flatMap(user -> buildOf(user).stream())
                        .map(build -> topology.spec(build).get(ImageSchema.ARGS))
                        .distinct()
                        .count()
                < 2;
    }

    /** Returns the image resource that builds a service's image. */
    Optional<Address> buildOf(Address service) {
        return ImageType.referencedBy(topology.spec(service)).stream().findFirst();
    }

    private String plannedName(Address service) {
        return identify(planned(service));
    }

    /** Returns the topology's image as exactly as the plan knows it. The draft lacks the name of an archive that was just rebuilt. */
    Value planned(Address service) {
        return ServiceSpec.of(topology.spec(service))
                .plainImage()
                .filter(RebuiltTags::isBuild)
                .<Value>map(Values::text)
                .orElseGet(() ->
                        ServiceSpec.of(draft.spec(service).orElse(Entries.NONE)).rawImage());
    }

    private Optional<String> recorded(String name) {
        return draft.addresses(Kinds.IMAGE).stream()
                .flatMap(image -> BuiltCode.recorded(draft.storedOutputs(image), name).stream())
                .findFirst();
    }

    private Optional<BuiltCode> codeOf(Address build) {
        return codes.computeIfAbsent(build, _ -> {
            try {
                return Optional.of(BuiltCode.read(
                        reads, draft.spec(build).orElseGet(() -> topology.spec(build)), draft.storedOutputs(build)));
            } catch (IOException unreadable) {
                // Then there is no new code to release. A plan that builds the image reports the context.
                return Optional.empty();
            }
        });
    }
}
