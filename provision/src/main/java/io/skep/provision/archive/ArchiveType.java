package io.skep.provision.archive;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.config.Declared;
import io.skep.plans.core.model.Capabilities.Diffing;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Step;
import io.skep.plans.rehearsal.CopyContext;
import io.skep.plans.rehearsal.Rehearsable;
import io.skep.plans.rehearsal.Sandboxed;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The {@code archive} resource type: an image archive in the format that {@code docker load} reads, stored on the
 * machine that runs skep.
 */
public final class ArchiveType implements Declared, Diffing, Sandboxed, Rehearsable {

    /** The resource kind, as it appears in addresses. */
    public static final String KIND = Kinds.ARCHIVE;

    /** The file and its build command. These are the only arguments, and the only values that a plan compares. */
    static final Schema SCHEMA = Schema.of(
            Attribute.required("file", new Type.Text(), "The image archive, relative to the topology's directory."),
            Attribute.optional(
                    "build",
                    new Type.ListOf(new Type.Text(), /* ordered= */ true),
                    "A command that creates the file if it is missing. Runs in the topology's directory."));

    /** The internal output with the names of the builds, which the step after a build computes. */
    public static final String BUILD_NAMES = "build_names";

    private static final Entries NAMES_UNKNOWN = Entries.of(Map.of(BUILD_NAMES, Value.NOTHING));

    private final BiFunction<Address, PlanContext, List<Step>> afterBuild;

    public ArchiveType() {
        this((_, _) -> List.of());
    }

    /** Creates a type with the function that plans the steps after a build. */
    public ArchiveType(BiFunction<Address, PlanContext, List<Step>> afterBuild) {
        this.afterBuild = afterBuild;
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Heading heading() {
        return new Heading(20, "Image archives");
    }

    @Override
    public boolean isCopied(CopyContext copy) {
        copy.note("Image archives are not built. Existing files are used as they are.");
        return false;
    }

    @Override
    public Entries forSandbox(Entries spec, Path topologyDirectory, Consumer<String> emptyArchive) {
        ArchiveSpec.of(spec).file().known().ifPresent(emptyArchive);
        return spec.with("build", Value.NOTHING);
    }

    @Override
    public Schema schema() {
        return SCHEMA;
    }

    @Override
    public List<String> outputNames() {
        return List.of();
    }

    /** Reports the archive as absent if it does not exist or if its build was interrupted. */
    @Override
    public Observed read(ReadContext context, RefreshTarget target) {
        Entries spec = target.spec();
        ArchiveFile file = ArchiveFile.of(context, target.address(), spec);
        boolean namesAreStale = target.outputs().entries().containsKey(BUILD_NAMES)
                && target.desired().filter(desired -> !desired.equals(spec)).isPresent();
        return file.isComplete()
                ? new Observed.Present(spec, namesAreStale ? NAMES_UNKNOWN : Entries.NONE)
                : new Observed.Absent();
    }

    @Override
    public Entries plannedOutputs(Change change, Observed observed, String lineage) {
        return NAMES_UNKNOWN;
    }

    /**
     * Returns whether an archive is missing, or was built from a spec other than the desired one.
     */
    public static boolean needsBuild(ReadContext context, Address address, Entries desired) {
        // The Lookup is in the cache during a refresh. The refresh may not have reached the archive
        // yet, so read the archive directly in that case.
        Observed observed = context.cache()
                .get(RefreshTarget.Lookup.class)
                .map(lookup -> new ArchiveType().read(context, lookup.targets().apply(address)))
                .orElseGet(() -> context.observed(address));
        return !(observed instanceof Observed.Present(Entries values, var _)
                && ArchiveSpec.of(values).equals(ArchiveSpec.of(desired)));
    }

    @Override
    public List<Step> createSteps(Change.Create create, PlanContext context) {
        return withAfterBuild(
                List.of(new BuildArchive(create.address(), create.after(), /* rebuild= */ false)), context);
    }

    @Override
    public List<Step> updateSteps(Change.Update update, PlanContext context) {
        return withAfterBuild(rebuildSteps(update.address(), update.before(), update.after()), context);
    }

    private List<Step> withAfterBuild(List<Step> build, PlanContext context) {
        return Stream.concat(build.stream(), afterBuild.apply(build.getLast().address(), context).stream())
                .toList();
    }

    @Override
    public List<Step> deleteSteps(Change.Delete delete, PlanContext context) {
        return List.of(new RemoveArchive(delete.address(), delete.before()));
    }

    /**
     * Returns the steps for a changed archive. If the path changed, the old file is removed and the new one is built.
     * Otherwise the same file is rebuilt.
     */
    private static List<Step> rebuildSteps(Address address, Entries before, Entries after) {
        return before.get("file").equals(after.get("file"))
                ? List.of(new BuildArchive(address, after, /* rebuild= */ true))
                : List.of(new RemoveArchive(address, before), new BuildArchive(address, after, /* rebuild= */ false));
    }

    @Override
    public Map<String, Class<? extends Step>> stepClasses() {
        return Map.of("build-archive", BuildArchive.class, "remove-archive", RemoveArchive.class);
    }
}
