package io.skep.plans.core.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.skep.plans.resource.Address;
import java.util.List;

/**
 * The user's options for a plan. In an address pattern, {@code kind.name} matches all instances of the block and {@code
 * *} matches any text.
 *
 * @param targets limits the plan to these resources and their dependencies; empty for no limit
 * @param excludes omits these resources and their dependents; cannot be combined with targets
 * @param replaces forces replacement of these resources if they exist
 * @param forgetUnreachable whether an unreachable resource that is due to be destroyed is removed from the state and left behind,
 *     instead of failing the apply
 * @param refresh whether to refresh before planning; if not, the plan trusts the state, and apply rejects it if the state
 *     was wrong
 * @param eraseVolumes whether a declared volume that is destroyed leaves neither an old copy nor a last backup
 * @param lostHosts the hosts that do not answer, and that the user gives up with {@code -lost}
 */
public record PlanOptions(
        List<String> targets,
        List<String> excludes,
        List<String> replaces,
        Mode mode,
        boolean forgetUnreachable,
        boolean refresh,
        boolean eraseVolumes,
        List<Address> lostHosts) {

    /** The planning mode. */
    public enum Mode {
        /** Reconciles the infrastructure with the topology. */
        @JsonProperty("USUAL")
        NORMAL,
        /** Destroys all resources. */
        DESTROY,
        /** Only updates the state to match what was observed. */
        REFRESH_ONLY,
        /** Only adds the topology's imports to the state. */
        IMPORT_ONLY,
        /** Runs the steps that a command has chosen, and changes no resource. Such a plan is never saved. */
        COMMAND
    }

    /** The options of a normal plan of all resources. */
    public static final PlanOptions DEFAULT = of(Mode.NORMAL);

    /** The options of a plan that destroys all resources. */
    public static final PlanOptions DESTROY = of(Mode.DESTROY);

    public PlanOptions {
        targets = List.copyOf(targets);
        excludes = List.copyOf(excludes);
        replaces = List.copyOf(replaces);
        lostHosts = lostHosts.stream().distinct().sorted().toList();
    }

    /** Creates options that give up no data: without {@code -erase-volumes} and {@code -lost}. */
    public PlanOptions(
            List<String> targets,
            List<String> excludes,
            List<String> replaces,
            Mode mode,
            boolean forgetUnreachable,
            boolean refresh) {
        this(targets, excludes, replaces, mode, forgetUnreachable, refresh, /* eraseVolumes= */ false, List.of());
    }

    /** Returns the options of a plan of all resources in the given mode. */
    public static PlanOptions of(Mode mode) {
        return new PlanOptions(
                List.of(), List.of(), List.of(), mode, /* forgetUnreachable= */ false, /* refresh= */ true);
    }

    /** Returns a copy with {@code -erase-volumes} set. */
    public PlanOptions erasingVolumes() {
        return new PlanOptions(
                targets, excludes, replaces, mode, forgetUnreachable, refresh, /* eraseVolumes= */ true, lostHosts);
    }

    /** Returns the option that gives up a host, with the shortest name that it accepts. It is not quoted for a shell. */
    public static String lostOption(Address host) {
        return "-lost=" + (host.module().isEmpty() && host.key().isEmpty() ? host.name() : host);
    }

    /** Returns a copy without {@code -refresh=false}. */
    public PlanOptions refreshing() {
        return new PlanOptions(
                targets, excludes, replaces, mode, forgetUnreachable, /* refresh= */ true, eraseVolumes, lostHosts);
    }

    /** Returns whether {@code -target} or {@code -exclude} may leave resources out. */
    public boolean isPartial() {
        return !targets.isEmpty() || !excludes.isEmpty();
    }

    /**
     * Returns whether the topology's resources are the plan's desired state. A destroy or refresh-only plan desires
     * none.
     */
    public boolean usesTopology() {
        return mode == Mode.NORMAL || mode == Mode.IMPORT_ONLY;
    }

    /** Returns whether this is a destroy plan. */
    public boolean isDestroy() {
        return mode == Mode.DESTROY;
    }

    /** Returns whether the plan only updates the state and changes no infrastructure. */
    public boolean isStateOnly() {
        return mode == Mode.REFRESH_ONLY || mode == Mode.IMPORT_ONLY;
    }
}
