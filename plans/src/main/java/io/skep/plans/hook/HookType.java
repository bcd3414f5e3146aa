package io.skep.plans.hook;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Capabilities.Pinning;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PinnedSpec;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.Step;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.rehearsal.CopyContext;
import io.skep.plans.rehearsal.Rehearsable;
import io.skep.plans.rehearsal.Sandboxed;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.warning.PlanWarnings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The {@code hook} resource type. A hook exists only in the state. Its command runs as a {@link RunHook} step in the
 * change of a host or a node.
 */
public final class HookType implements ResourceType, Pinning, Sandboxed, Rehearsable {

    public static final String KIND = "hook";

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Heading heading() {
        return new Heading(30, "Hooks");
    }

    @Override
    public Entries forCopy(Entries spec, CopyContext copy) {
        copy.note("Hooks do not run.");
        return Hooks.disable(spec);
    }

    @Override
    public Entries forSandbox(Entries spec, Path topologyDirectory, Consumer<String> emptyArchive) {
        return Hooks.disable(spec);
    }

    @Override
    public Schema schema() {
        return HookBlock.SCHEMA;
    }

    @Override
    public List<String> outputNames() {
        return List.of();
    }

    @Override
    public Observed read(ReadContext context, RefreshTarget target) {
        return target.stored()
                .<Observed>map(stored -> new Observed.Present(stored, Entries.NONE))
                .orElseGet(Observed.Absent::new);
    }

    /**
     * Pins nothing, but warns if the hook's local program is missing or not executable. Without this warning, the user
     * might find out only months later, when the hook first runs in the middle of a rollout.
     */
    @Override
    public PinnedSpec pin(ReadContext context, Resource desired, RefreshTarget target, Observed observed) {
        // Check only a known local program that is given as a path. A name without a slash is looked up in PATH, which
        // the hook's environment may change.
        if (!(HookSpec.of(desired.spec()).declaredLocal() instanceof Value.Items(List<Value> words))
                || words.isEmpty()
                || !(words.getFirst() instanceof Value.Text(String program))
                || !program.contains("/")) {
            return PinnedSpec.NONE;
        }
        Path file = context.directory().resolve(program);
        if (Files.isRegularFile(file) && Files.isExecutable(file)) {
            return PinnedSpec.NONE;
        }
        boolean exists = Files.exists(file);
        Diagnostic warning = PlanWarnings.HOOK_CANNOT_RUN
                .about(
                        desired.address(),
                        desired.address() + " (" + desired.location() + ") runs \"" + program + "\", which "
                                + (exists ? "is not an executable file." : "does not exist."))
                .withHint(
                        exists
                                ? "Make it executable with chmod +x, or name its interpreter first, as in [\"sh\", \"hook.sh\"]."
                                : "The path is relative to the topology's directory, and each argument is an item of its own.");
        return new PinnedSpec(Entries.NONE, List.of(warning));
    }

    @Override
    public List<Step> createSteps(Change.Create create, PlanContext context) {
        return List.of();
    }

    @Override
    public List<Step> updateSteps(Change.Update update, PlanContext context) {
        return List.of();
    }

    @Override
    public List<Step> deleteSteps(Change.Delete delete, PlanContext context) {
        return List.of();
    }

    @Override
    public Map<String, Class<? extends Step>> stepClasses() {
        return Map.of("run-hook", RunHook.class);
    }
}
