package io.skep.provision.engine.step;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.effect.Effect;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.daemon.DaemonSettings;
import io.skep.provision.engine.spec.EngineSpec;
import java.util.List;
import java.util.Set;

/** The parts of an engine that can change, in the order of their steps. This is the one place that knows which changes restart it. */
public enum EnginePart {
    BINARIES,
    SETTINGS,
    SYSTEM,
    HOST_SETTINGS,
    IMAGES,
    USERS,
    /** Changes only the state, not the host. */
    STATE_ONLY;

    /** Returns the top-level attribute that a difference belongs to. */
    public static String topLevelAttribute(Difference difference) {
        return difference.path().split("[.\\[]", 2)[0];
    }

    public static EnginePart of(String attribute) {
        if (EngineSpec.INSTALL_ATTRIBUTES.contains(attribute)) {
            return BINARIES;
        }
        return switch (attribute) {
            case EngineSpec.PATCH_LEVEL -> SYSTEM;
            case EngineSpec.RESTARTS_FOR -> HOST_SETTINGS;
            case EngineSpec.ON_DESTROY -> STATE_ONLY;
            case EngineSpec.PRELOAD -> IMAGES;
            case EngineSpec.USERS -> USERS;
            default -> SETTINGS;
        };
    }

    /** Returns whether applying this difference restarts a running engine. */
    public static boolean requiresRestart(Difference difference) {
        String attribute = topLevelAttribute(difference);
        return switch (of(attribute)) {
            case BINARIES, SYSTEM, HOST_SETTINGS -> true;
            case SETTINGS ->
                !DaemonSettings.isReloadable(Set.of(DaemonSettings.keyOf(attribute)
                        .orElseGet(() -> difference.path().replaceFirst("^options\\[\"(.*)\"]$", "$1"))));
            case IMAGES, USERS, STATE_ONLY -> false;
        };
    }

    /** Returns the effects of the step that changes this part of an engine. */
    List<Effect> effects(Address engine, PlanContext context) {
        Address host = engine.host();
        if (!isRunning(engine, context)) {
            return List.of(new Effect.StartsEngine(host));
        }
        boolean restarts = context.differences(engine).stream()
                .anyMatch(difference -> of(topLevelAttribute(difference)) == this && requiresRestart(difference));
        if (!restarts) {
            return List.of();
        }
        return List.of(
                this == SYSTEM || this == HOST_SETTINGS
                        ? new Effect.RestartsMachine(host)
                        : new Effect.RestartsEngine(host));
    }

    /** Returns whether the engine that a step will find ran when the plan was made. A replaced host has another one. */
    static boolean isRunning(Address engine, PlanContext context) {
        if (context.change(engine.host()) instanceof Change.Replace) {
            return false;
        }
        Entries before = switch (context.observed(engine)) {
            case Observed.Present present -> present.values();
            case Observed.Unreachable _ ->
                context.change(engine) instanceof Change.Update update ? update.before() : Entries.NONE;
            case Observed.Absent _, Observed.Foreign _ -> Entries.NONE;
        };
        return !before.entries().isEmpty() && EngineSpec.of(before).running();
    }
}
