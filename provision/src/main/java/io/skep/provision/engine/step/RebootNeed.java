package io.skep.provision.engine.step;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.spec.EngineSpec;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Whether the change of a part of an engine reboots its host, as far as a plan can tell. */
enum RebootNeed {
    NONE,
    POSSIBLE,
    CERTAIN;

    static RebootNeed of(EnginePart part, Address engine, PlanContext context) {
        RebootNeed need = switch (part) {
            case SYSTEM -> ofPatches(engine, context);
            case HOST_SETTINGS -> ofHostSettings(engine, context);
            case BINARIES, SETTINGS, IMAGES, USERS, HOLD, STATE_ONLY -> NONE;
        };
        // The steps of a new engine leave a host alone that is patched already, or that is in a swarm.
        return need == CERTAIN && !(context.change(engine) instanceof Change.Update) ? POSSIBLE : need;
    }

    private static RebootNeed ofPatches(Address engine, PlanContext context) {
        return ofPatches(EngineSpec.of(context.spec(engine).orElse(Entries.NONE)));
    }

    static RebootNeed ofPatches(EngineSpec spec) {
        if (spec.reboot().is(EngineSpec.Reboot.NEVER)) {
            return NONE;
        }
        return spec.reboot().is(EngineSpec.Reboot.ALWAYS) ? CERTAIN : POSSIBLE;
    }

    /** Returns the greatest need among the blocks that restart the engine, in the topology or in the state. */
    private static RebootNeed ofHostSettings(Address engine, PlanContext context) {
        List<Address> dependencies = Stream.concat(
                        context.dependencies(engine).stream(), context.storedDependencies(engine).stream())
                .toList();
        return Stream.of(context.spec(engine).orElse(Entries.NONE), context.storedSpec(engine))
                .flatMap(spec -> EngineSpec.of(spec).restartsFor().stream())
                .flatMap(block -> dependencies.stream()
                        .filter(setting -> setting.block().toString().equals(block)))
                .map(setting -> ofHostSetting(setting, engine, context))
                .max(Comparator.naturalOrder())
                .orElse(NONE);
    }

    private static RebootNeed ofHostSetting(Address setting, Address engine, PlanContext context) {
        Optional<Entries> desired = context.spec(setting);
        if (desired.isEmpty() && !context.isStored(setting)) {
            // An interrupted apply has removed the setting, and only its host knows what that asked for.
            return POSSIBLE;
        }
        Change change = context.change(setting);
        Entries stored = context.storedSpec(setting);
        if (change instanceof Change.NoOp) {
            return NONE;
        } else if (reboots(desired.orElse(stored))) {
            boolean changesHost = change instanceof Change.Create
                    || change instanceof Change.Replace
                    || restartsEngine(setting, engine, context);
            return changesHost ? CERTAIN : POSSIBLE;
        }
        return reboots(stored) ? POSSIBLE : NONE;
    }

    private static boolean reboots(Entries setting) {
        return setting.get("reboot").equals(EngineSpec.TRUE);
    }

    /** Returns whether the change of a setting has given the engine a difference, which a change that leaves the host alone does not. */
    private static boolean restartsEngine(Address setting, Address engine, PlanContext context) {
        return context.differences(engine).stream()
                .anyMatch(difference ->
                        difference.before().equals(Values.text(setting.block().toString())));
    }
}
