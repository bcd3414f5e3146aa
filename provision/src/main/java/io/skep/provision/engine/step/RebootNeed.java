package io.skep.provision.engine.step;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.setting.kind.SettingKinds;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Whether the change of a part of an engine reboots its host, as far as a plan can tell. Two things ask for a reboot: patches,
 * by the engine's {@code reboot}, and a host setting with {@code reboot = true}.
 */
enum RebootNeed {
    NONE,
    /** Only the host can tell, when the step runs. */
    POSSIBLE,
    CERTAIN;

    static RebootNeed of(EnginePart part, Address engine, PlanContext context) {
        EngineSpec desired = EngineSpec.of(context.spec(engine).orElse(Entries.NONE));
        RebootNeed need = switch (part) {
            case SYSTEM -> ofPatches(desired);
            case HOST_SETTINGS ->
                restartingSettings(engine, desired, context)
                        .map(setting -> ofHostSetting(setting, context))
                        .max(Comparator.naturalOrder())
                        .orElse(NONE);
            case BINARIES, SETTINGS, IMAGES, USERS, HOLD, STATE_ONLY -> NONE;
        };
        // The steps of a new engine leave a host alone that is patched already, or that is in a swarm.
        boolean isNew = !(context.change(engine) instanceof Change.Update);
        return need == CERTAIN && isNew ? POSSIBLE : need;
    }

    static RebootNeed ofPatches(EngineSpec spec) {
        if (spec.reboot().is(EngineSpec.Reboot.NEVER)) {
            return NONE;
        }
        return spec.reboot().is(EngineSpec.Reboot.ALWAYS) ? CERTAIN : POSSIBLE;
    }

    /** Returns the host settings that restart the engine or its host when they change. The state has those that the plan removes. */
    private static Stream<Address> restartingSettings(Address engine, EngineSpec desired, PlanContext context) {
        Set<String> blocks = new HashSet<>(desired.restartsFor());
        blocks.addAll(EngineSpec.of(context.storedSpec(engine)).restartsFor());
        return Stream.concat(context.dependencies(engine).stream(), context.storedDependencies(engine).stream())
                .filter(dependency -> blocks.contains(dependency.block().toString()));
    }

    private static RebootNeed ofHostSetting(Address setting, PlanContext context) {
        Optional<Entries> desired = context.spec(setting);
        if (desired.isEmpty() && !context.isStored(setting)) {
            // An interrupted apply has removed the setting, and only its host knows what that asked for.
            return POSSIBLE;
        }
        Change change = context.change(setting);
        boolean asksNow = desired.filter(RebootNeed::asksForReboot).isPresent();
        boolean askedBefore = asksForReboot(context.storedSpec(setting));
        if (asksNow && SettingKinds.changesHost(change)) {
            return CERTAIN;
        }
        // A removal may find nothing to undo, and an earlier change may still wait for its reboot.
        return (asksNow || askedBefore) && !(change instanceof Change.NoOp) ? POSSIBLE : NONE;
    }

    private static boolean asksForReboot(Entries setting) {
        return setting.get("reboot").equals(EngineSpec.TRUE);
    }
}
