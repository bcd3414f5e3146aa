package io.skep.provision.engine.step;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.effect.Effect;
import io.skep.plans.image.RebuiltTags;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.daemon.DaemonSettings;
import io.skep.provision.engine.daemon.security.Hardening;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.engine.step.prepare.StorageChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The parts of an engine that can change, in the order of their steps. The first four may restart the engine, and {@link
 * ChangeEngine} changes them. This is the one place that knows which changes restart the engine or its machine.
 */
public enum EnginePart {
    /** The installed version, and where it comes from. */
    @JsonProperty("binaries")
    BINARIES,
    /** {@code daemon.json}, TLS and the service's configuration. */
    @JsonProperty("settings")
    SETTINGS,
    /** The operating system's packages, as {@code patch_level} requests. */
    @JsonProperty("system")
    SYSTEM,
    /** The restart or reboot that a host setting asks for. */
    @JsonProperty("host_settings")
    HOST_SETTINGS,
    /** The preloaded image archives. */
    @JsonProperty("images")
    IMAGES,
    /** The members of the {@code docker} group. */
    @JsonProperty("users")
    USERS,
    /** The hold on the engine's packages. */
    @JsonProperty("hold")
    HOLD,
    /** Changes only the state, not the host. */
    @JsonProperty("state_only")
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
            case EngineSpec.HELD -> HOLD;
            case EngineSpec.PATCH_LEVEL -> SYSTEM;
            case EngineSpec.RESTARTS_FOR -> HOST_SETTINGS;
            case EngineSpec.ON_DESTROY, EngineSpec.REBOOT -> STATE_ONLY;
            case EngineSpec.PRELOAD, RebuiltTags.ATTRIBUTE -> IMAGES;
            case EngineSpec.USERS -> USERS;
            default -> SETTINGS;
        };
    }

    /** Returns whether applying this difference restarts a running engine. */
    public static boolean requiresRestart(Difference difference) {
        String attribute = topLevelAttribute(difference);
        return switch (of(attribute)) {
            case BINARIES, SYSTEM, HOST_SETTINGS -> true;
            case SETTINGS -> !DaemonSettings.isReloadable(Set.of(daemonJsonKey(difference)));
            case IMAGES, USERS, HOLD, STATE_ONLY -> false;
        };
    }

    /** Returns whether applying this difference may reboot the engine's host. */
    public static boolean mayReboot(Difference difference, Address engine, PlanContext context) {
        return RebootNeed.of(of(topLevelAttribute(difference)), engine, context) != RebootNeed.NONE;
    }

    /** Returns {@code log-driver} both for the attribute {@code log_driver} and for {@code options["log-driver"]}. */
    private static String daemonJsonKey(Difference difference) {
        return DaemonSettings.keyOf(topLevelAttribute(difference))
                .orElseGet(() -> difference.path().replaceFirst("^options\\[\"(.*)\"]$", "$1"));
    }

    /** Returns the effects of the step that changes this part of an engine. */
    List<Effect> effects(Address engine, PlanContext context) {
        Address host = engine.host();
        List<Difference> differences = context.differences(engine);
        List<Effect> effects = new ArrayList<>();
        boolean unread = isUnread(engine, context) || mayRestartOnNextServer(engine, context);
        boolean changes =
                unread || differences.stream().anyMatch(this::restartsFor) || restartsForNewSettings(engine, context);
        RebootNeed reboot = RebootNeed.of(this, engine, context);
        boolean certain = reboot == RebootNeed.CERTAIN;
        if (!unread && !isRunning(engine, context)) {
            effects.add(new Effect.StartsEngine(host));
            boolean mayChange = changes || context.change(engine) instanceof Change.Create;
            if (mayChange && reboot != RebootNeed.NONE && isMachineRunning(host, context)) {
                effects.add(new Effect.RestartsIdleMachine(host, certain));
            }
        } else if (changes) {
            effects.add(
                    reboot == RebootNeed.NONE
                            ? new Effect.RestartsEngine(host)
                            : new Effect.RestartsMachine(host, certain));
        }
        boolean sameMachine = !(context.change(host) instanceof Change.Replace);
        if (this == SETTINGS && sameMachine && differences.stream().anyMatch(EnginePart::hidesImages)) {
            effects.add(new Effect.HidesData(host));
        }
        return effects;
    }

    /**
     * Returns whether this part's step restarts the engine for a difference. After an interrupted change, any part may
     * be the unfinished one, except {@link #SYSTEM}, whose state is read from the host.
     */
    private boolean restartsFor(Difference difference) {
        String attribute = topLevelAttribute(difference);
        return attribute.equals(EngineSpec.INTERRUPTED_CHANGE)
                ? this != SYSTEM
                : of(attribute) == this && requiresRestart(difference);
    }

    /** An engine that is not in the state has no differences, so this looks at the host settings themselves. */
    private boolean restartsForNewSettings(Address engine, PlanContext context) {
        if (this != HOST_SETTINGS || !(context.change(engine) instanceof Change.Create create)) {
            return false;
        }
        return context.dependencies(engine).stream()
                .filter(setting -> !(context.change(setting) instanceof Change.NoOp))
                .map(setting -> setting.block().toString())
                .anyMatch(block -> EngineSpec.of(create.after()).restartsFor().contains(block));
    }

    /** Returns whether a host that may be in use could not be asked about an engine that skep has never seen. */
    private static boolean isUnread(Address engine, PlanContext context) {
        Address host = engine.host();
        return context.change(engine) instanceof Change.Create
                && context.observed(engine) instanceof Observed.Unreachable
                && !context.reachability(host).isStopped()
                && !context.isPending(host)
                && !(context.change(host) instanceof Change.Replace);
    }

    /** A host that is replaced by another existing server may find an engine in use there, which no refresh has read. */
    private boolean mayRestartOnNextServer(Address engine, PlanContext context) {
        if (!(context.change(engine.host()) instanceof Change.Replace host)
                || !HostOutputs.of(host.after()).isGeneric()) {
            return false;
        }
        Entries spec = context.spec(engine).orElse(Entries.NONE);
        return switch (this) {
            case BINARIES -> EngineSpec.of(spec).version().isSet();
            case SETTINGS ->
                !DaemonSettings.isReloadable(
                                Hardening.daemonSettings(spec).entries().keySet())
                        || spec.entries().containsKey(EngineSpec.TLS);
            case SYSTEM, HOST_SETTINGS -> true;
            case IMAGES, USERS, HOLD, STATE_ONLY -> false;
        };
    }

    /** Returns whether the engine may look for its images in another place after this difference is applied. */
    private static boolean hidesImages(Difference difference) {
        String path = difference.path();
        if (path.equals("options[\"features\"]")) {
            return !imageStore(difference.before()).equals(imageStore(difference.after()));
        }
        Set<String> storagePaths = Set.of(
                "data_root", "storage_driver", EngineSpec.ROOTLESS, EngineSpec.OPTIONS, "options[\"userns-remap\"]");
        return storagePaths.contains(path)
                || (path.startsWith("options[\"features\"]") && path.contains(StorageChange.IMAGE_STORE_FEATURE));
    }

    /** Features that are not known yet may select either store. */
    private static Value imageStore(Value features) {
        return features instanceof Entries known ? known.get(StorageChange.IMAGE_STORE_FEATURE) : features;
    }

    /** Returns whether the machine that a step will find ran when the plan was made. */
    static boolean isMachineRunning(Address host, PlanContext context) {
        return context.reachability(host).machineRuns() && !(context.change(host) instanceof Change.Replace);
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
