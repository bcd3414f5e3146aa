package io.skep.swarm.image.build;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.model.Capabilities.Diffing;
import io.skep.plans.core.model.Capabilities.Naming;
import io.skep.plans.core.model.Capabilities.Pinning;
import io.skep.plans.core.model.Capabilities.Sequencing;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.InducedBy;
import io.skep.plans.core.model.PinnedSpec;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.model.trigger.Trigger;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.image.BuiltImages;
import io.skep.plans.rehearsal.CopyContext;
import io.skep.plans.rehearsal.Rehearsable;
import io.skep.plans.rehearsal.Sandboxed;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.Platform;
import io.skep.swarm.image.context.BuildContext;
import io.skep.swarm.image.context.FileNames;
import io.skep.swarm.image.transfer.DockerBuild;
import io.skep.swarm.image.transfer.EngineImages;
import io.skep.swarm.image.transfer.EngineLocation;
import io.skep.swarm.manager.SwarmTeardown;
import io.skep.swarm.warning.ServiceWarnings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * The {@code image} resource type: an image that skep builds from source. Its tag is a digest of the build's inputs, so
 * a change to the source is a change to the name that services use. A node's {@code node_images} resource brings it to the nodes.
 */
public final class ImageType implements ResourceType, Pinning, Diffing, Naming, Sequencing, Sandboxed, Rehearsable {
    public static final String KIND = Kinds.IMAGE;

    private static final SpecReader<ArchiveSpec> ARCHIVE = SpecReader.of(ArchiveSpec.class);

    private record ArchiveSpec(Optional<String> file) {}

    private final BuilderSetup builderSetup;
    private final SwarmTeardown teardown;

    /** Creates the type. */
    public ImageType(BuilderSetup builderSetup, SwarmTeardown teardown) {
        this.builderSetup = builderSetup;
        this.teardown = teardown;
    }

    /** Returns the image that a service's spec names through an expression such as {@code image.app.name}. */
    public static List<Address> referencedBy(Entries service) {
        return Address.originsOf(service.get("image"))
                .filter(address -> address.is(KIND))
                .distinct()
                .toList();
    }

    /** Returns whether a service runs an image that skep builds. */
    public static boolean isUsedBy(Entries service) {
        return !referencedBy(service).isEmpty() || BuiltImages.isBuilt(Values.revealed(service.get("image")));
    }

    /** Returns the value of {@code image.NAME.name}. */
    public static Value nameOf(Address image) {
        return new Value.Later(
                new Value.Source(image + "." + ImageOutputs.NAME, Entries.NONE),
                new TreeSet<>(Set.of(new Value.Origin(image.toString(), ImageOutputs.NAME))));
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Heading heading() {
        return new Heading(70, "Images");
    }

    @Override
    public Entries forCopy(Entries spec, CopyContext copy) {
        return copy.simulated()
                ? spec
                : copy.remove(
                        spec,
                        "Images are built by the local engine, for its platform.",
                        ImageSchema.BUILD_HOST,
                        ImageSchema.PLATFORM);
    }

    @Override
    public Entries forSandbox(Entries spec, Path topologyDirectory, Consumer<String> emptyArchive) {
        ImageSpec image = ImageSpec.of(spec);
        image.preload().known().forEach(emptyArchive);
        Path context = topologyDirectory.resolve(image.context().get());
        return spec.with(
                        ImageSchema.CONTEXT,
                        Values.text(context.toAbsolutePath().normalize().toString()))
                .with(ImageSchema.SIMULATED, Values.bool(true));
    }

    @Override
    public Schema schema() {
        return ImageSchema.RESOURCE;
    }

    @Override
    public List<String> outputNames() {
        return List.of(ImageOutputs.NAME);
    }

    /**
     * An image exists as long as its builder or any node has it. A failed read never counts as a missing image, but a copy
     * on a silent node is of no use to the others, so the builder makes another.
     */
    @Override
    public Observed read(ReadContext context, RefreshTarget target) throws InterruptedException {
        ImageOutputs built = ImageOutputs.of(target.outputs());
        Optional<ImageName> name = built.name();
        if (name.isEmpty()) {
            return new Observed.Absent();
        }
        ImageSearch search = ImageSearch.run(context, name.get(), built);
        if (search.source().isEmpty() && search.askedAllNodes()) {
            return new Observed.Absent(built.previous().isPresent() ? "its previous build" : "");
        }
        Entries values = target.spec()
                .with(ResourceState.OUTSIDE_VALUES, Value.NOTHING)
                .with(ImageSchema.CONTEXT_DIGEST, target.outputs().get(ImageSchema.CONTEXT_DIGEST));
        if (target.desired()
                .filter(spec -> !hasSameArchives(context, ImageSpec.of(spec), built))
                .isPresent()) {
            values = values.with(ImageSchema.PRELOAD, Values.texts(List.of("(other images)")));
        }
        return new Observed.Present(values, target.outputs());
    }

    private static boolean hasSameArchives(ReadContext context, ImageSpec spec, ImageOutputs built) {
        try {
            return ImageSpec.digestOf(spec.archives(context.directory())).equals(built.preloadDigest());
        } catch (IOException e) {
            // The plan may create the archive. If it does not, the build reports this error.
            return false;
        }
    }

    @Override
    public PinnedSpec pin(ReadContext context, Resource desired, RefreshTarget target, Observed observed)
            throws InterruptedException {
        String subject = desired.address() + " (" + desired.location() + ")";
        ImageOutputs built = ImageOutputs.of(observed);
        // An image keeps its repository, so that no service changes when the image moves or others begin to share it.
        String repository = ImageOutputs.of(target.outputs())
                .name()
                .map(ImageName::repository)
                .orElseGet(() -> ImageSpec.of(desired.spec()).newRepository(context, desired.address()));
        Entries pinned = Entries.NONE.with(ImageSchema.REPOSITORY, Values.text(repository));
        try {
            pinned = pinned.overlaidWith(PinnedContext.read(context, desired.spec(), target));
            ImageSpec spec = ImageSpec.of(desired.spec().overlaidWith(pinned));
            expectedPlatform(context, spec, built)
                    .ifPresent(platform ->
                            NodeBuilds.PlannedPlatforms.of(context).byImage().put(desired.address(), platform));
            List<Diagnostic> diagnostics = new ArrayList<>();
            diagnostics.addAll(missingArchives(context, desired, subject));
            missingBuildKit(context, spec, built, subject).ifPresent(diagnostics::add);
            return new PinnedSpec(pinned, diagnostics);
        } catch (IOException e) {
            Diagnostic error = Diagnostic.error("Cannot read the build context", subject + ": " + e.getMessage() + ".")
                    .withHint(
                            "\"context\" is relative to the topology's directory, and \"dockerfile\" to the context.");
            return new PinnedSpec(pinned, List.of(error));
        } catch (RemoteException e) {
            Diagnostic warning = ServiceWarnings.BUILD_ENGINE_UNREACHABLE
                    .about(desired.address(), subject + " must be built, but " + FailureMessage.of(e) + ".")
                    .withHint("Start Docker Engine, or set build_host to build on one of the hosts.");
            return new PinnedSpec(pinned, List.of(warning));
        }
    }

    /**
     * Returns an error if the image must be built on this machine and needs BuildKit, but BuildKit
     * is missing. A build host is not checked, because the apply installs the plugin there.
     */
    private static Optional<Diagnostic> missingBuildKit(
            ReadContext context, ImageSpec spec, ImageOutputs built, String subject)
            throws IOException, RemoteException, InterruptedException {
        Optional<ImageName> name = spec.name(
                built.preloadDigest(),
                built.revision(),
                new SecretDigest(context.ownership().lineage()));
        boolean isBuilt = name.isPresent() && (name.equals(built.name()) || name.equals(built.previous()));
        if (isBuilt || !spec.builder().equals(EngineLocation.LOCAL)) {
            return Optional.empty();
        }
        BuildContext files = spec.files(context.directory());
        Optional<String> feature = spec.buildKitFeature(files);
        if (feature.isEmpty() || DockerBuild.hasLocalBuildKit()) {
            return Optional.empty();
        }
        return Optional.of(Diagnostic.error(
                        "Cannot build the image",
                        subject + ": " + DockerBuild.lackOfBuildKit(spec.builder(), files, feature.get()) + ".")
                .withHint(DockerBuild.howToGetBuildKit(spec.builder())));
    }

    /**
     * Warns about each {@code preload} file that does not exist. It is not an error, because a hook
     * may create the file. If the image depends on an {@code archive} block, that block is assumed
     * to create the files.
     */
    private static List<Diagnostic> missingArchives(ReadContext context, Resource image, String subject) {
        if (image.dependencies().stream().anyMatch(dependency -> dependency.is(Kinds.ARCHIVE))) {
            return List.of();
        }
        return ImageSpec.of(image.spec()).preload().known().stream()
                .map(file -> FileNames.resolve(context.directory(), file))
                .filter(file -> !Files.isRegularFile(file))
                .map(file -> ServiceWarnings.BUILD_PRELOAD_MISSING
                        .about(image.address(), subject + " preloads " + file + ", which is not a file.")
                        .withHint(
                                "Correct \"preload\". If an archive block builds the file, refer to it as archive.NAME.file.")
                        .with(Trigger.ANY_CHANGE))
                .toList();
    }

    /** Returns the platform that the image will have, or empty if the host that builds it does not exist yet. */
    private static Optional<Platform> expectedPlatform(ReadContext context, ImageSpec spec, ImageOutputs built)
            throws RemoteException, InterruptedException {
        SecretDigest digests = new SecretDigest(context.ownership().lineage());
        if (built.name().isPresent()
                && built.name().equals(spec.name(built.preloadDigest(), built.revision(), digests))) {
            return Optional.of(built.platform());
        }
        Optional<Platform> configured = spec.platform().known().map(Platform::parse);
        EngineLocation builder = spec.builder();
        if (builder.equals(EngineLocation.LOCAL)) {
            Platform nativePlatform = new EngineImages(builder.reader(context)).nativePlatform();
            return Optional.of(configured.orElse(nativePlatform));
        }
        Optional<Address> host = builder.host();
        if (configured.isPresent() || host.isEmpty()) {
            return Optional.of(configured.orElse(BuildImage.SIMULATED_PLATFORM));
        }
        return context.observed(host.get()) instanceof Observed.Present
                ? Optional.of(NodeBuilds.platformOf(context, host.get()))
                : Optional.empty();
    }

    /**
     * Drops the changes to a build secret's value, so that a token that differs in each run causes
     * no rebuild. Adding or removing a secret still counts. The shared name matters only to the first build.
     */
    @Override
    public List<Difference> reviseDifferences(List<Difference> differences, Entries observed) {
        return differences.stream()
                .filter(difference -> !difference.path().equals(ImageSchema.SHARED_NAME))
                .filter(difference -> !difference.path().startsWith(ImageSchema.SECRETS + "[")
                        || difference.before() instanceof Value.Nothing
                        || difference.after() instanceof Value.Nothing)
                .toList();
    }

    /** The name is known in the plan, unless an argument is unknown or an archive has yet to be read. */
    @Override
    public Entries plannedOutputs(Change change, Observed observed, String lineage) {
        ImageOutputs built = ImageOutputs.of(observed);
        ImageSpec spec = ImageSpec.of(change.valuesAfter().orElse(Entries.NONE));
        boolean archivesKnown = change instanceof Change.Update update
                ? update.differences().stream()
                        .noneMatch(difference -> difference.path().equals(ImageSchema.PRELOAD))
                : spec.preload().known().isEmpty();
        Optional<ImageName> name = spec.name(
                        spec.preload().known().isEmpty() ? "" : built.preloadDigest(),
                        built.revisionAfter(change),
                        new SecretDigest(lineage))
                .filter(_ -> archivesKnown);
        return Entries.of(Map.of(
                ImageOutputs.NAME,
                name.<Value>map(known -> Values.text(known.text())).orElse(Value.NOTHING)));
    }

    @Override
    public List<Difference> inducedDifferences(Entries desired, Change dependencyChange) {
        return ARCHIVE
                .read(dependencyChange.valuesAfter().orElse(Entries.NONE))
                .file()
                .filter(file -> dependencyChange.address().is(Kinds.ARCHIVE))
                .filter(ImageSpec.of(desired).preload().known()::contains)
                .map(file -> new InducedBy(file, InducedBy.Event.REBUILT).at(ImageSchema.PRELOAD))
                .stream()
                .toList();
    }

    /**
     * A build does not wait for an update of its build host or that host's engine. Drains wait for
     * the build, so waiting could leave nodes waiting for each other's upgrades.
     */
    @Override
    public boolean waitsFor(Change dependencyChange) {
        return !(dependencyChange instanceof Change.Update
                && Set.of(Kinds.HOST, Kinds.ENGINE)
                        .contains(dependencyChange.address().kind()));
    }

    @Override
    public boolean createsBeforeDestroy(Entries after) {
        return true;
    }

    @Override
    public boolean isVersioned() {
        return true;
    }

    @Override
    public Optional<String> coexistenceConflict(Address address, Entries before, Entries after) {
        return Optional.empty();
    }

    /** The nodes keep the image when its builder is replaced. */
    @Override
    public Coupling coupling(Resource resource, Address dependency) {
        return List.of(Kinds.HOST, Kinds.ENGINE).contains(dependency.kind()) ? Coupling.SURVIVES : Coupling.ORDER;
    }

    @Override
    public List<Step> createSteps(Change.Create create, PlanContext context) {
        return buildSteps(create.address(), create.after(), context);
    }

    @Override
    public List<Step> updateSteps(Change.Update update, PlanContext context) {
        return buildSteps(update.address(), update.after(), context);
    }

    @Override
    public List<Step> deleteSteps(Change.Delete delete, PlanContext context) {
        // The build that a replacement supersedes stays for a rollback.
        return delete.isDeposed() || goesWithMachines(context, ImageSpec.of(delete.before()))
                ? List.of()
                : List.of(new RemoveImage(delete.address(), delete.before()));
    }

    /** Returns whether the plan deletes every machine that may have the image. */
    private boolean goesWithMachines(PlanContext context, ImageSpec image) {
        return image.buildHost()
                        .filter(host -> teardown.isDeleted(context, host))
                        .isPresent()
                && teardown.deletesAllNodes(context);
    }

    private List<Step> buildSteps(Address address, Entries spec, PlanContext context) {
        Entries prior = context.observed(address).outputsOrNone();
        List<Step> steps = new ArrayList<>();
        ImageSpec.of(spec)
                .builder()
                .host()
                .ifPresent(host -> steps.addAll(builderSetup.steps(
                        address, host, context.spec(host.engine()).orElse(Entries.NONE))));
        Entries noted = BuiltCode.withSettings(
                spec, BuiltCode.settingsIn(context.spec(address).orElse(spec)));
        steps.add(new BuildImage(address, noted, prior, ImageOutputs.of(prior).revisionAfter(context.change(address))));
        return steps;
    }

    @Override
    public Map<String, Class<? extends Step>> stepClasses() {
        return Map.of("BuildImage", BuildImage.class, "RemoveImage", RemoveImage.class);
    }
}
