package io.skep.plans.core.model;

import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.stream.Stream;

/**
 * The {@code lifecycle} block of a resource, which controls how changes to it are planned.
 *
 * @param preventDestroy whether a plan that destroys the resource is rejected: a boolean, or a value that is not known
 *     yet
 * @param ignoresAll whether all changes are ignored once the resource exists
 * @param ignoredPaths the attributes whose changes are ignored once the resource exists, each as a list of path segments
 * @param createBeforeDestroy whether a replacement creates the new instance before it destroys the old one
 * @param triggers the resources and attributes whose changes force replacement, or postpone the read of a data source
 * @param preconditions conditions that must hold before the resource is changed
 * @param postconditions conditions that must hold after the resource is changed
 * @param location the source location of the block
 */
public record Lifecycle(
        Value preventDestroy,
        boolean ignoresAll,
        List<List<String>> ignoredPaths,
        boolean createBeforeDestroy,
        List<Trigger> triggers,
        List<Condition> preconditions,
        List<Condition> postconditions,
        String location) {

    /** The defaults for a resource without a {@code lifecycle} block. */
    public static final Lifecycle NONE = new Lifecycle(
            /* preventDestroy= */ Values.bool(false),
            /* ignoresAll= */ false,
            List.of(),
            /* createBeforeDestroy= */ false,
            List.of(),
            List.of(),
            List.of(),
            /* location= */ "");

    /**
     * An entry of {@code replace_triggered_by}: another resource or one of its attributes.
     *
     * @param path the attribute's path as in a {@link Difference}; empty for the whole resource
     */
    public record Trigger(Address address, String path) {}

    public Lifecycle {
        ignoredPaths = List.copyOf(ignoredPaths);
        triggers = List.copyOf(triggers);
        preconditions = List.copyOf(preconditions);
        postconditions = List.copyOf(postconditions);
    }

    /**
     * Returns whether a data source may be read without waiting for changes to this dependency. That is possible for a
     * host or a provider's resource: the data source waits for one only if its {@code triggers} list it. A data source
     * always waits for a dependency of any other kind.
     */
    public static boolean canAwait(Address dependency) {
        return dependency.is(Kinds.HOST) || Kinds.isFromProvider(dependency.kind());
    }

    /** Returns whether a data source with this lifecycle is read only after a change to a dependency. */
    public boolean awaits(Address dependency) {
        return !canAwait(dependency) || triggers.contains(new Trigger(dependency, ""));
    }

    /** Returns a copy with further preconditions. */
    public Lifecycle withPreconditions(List<Condition> more) {
        return new Lifecycle(
                preventDestroy,
                ignoresAll,
                ignoredPaths,
                createBeforeDestroy,
                triggers,
                Stream.concat(more.stream(), preconditions.stream()).toList(),
                postconditions,
                location);
    }

    public Lifecycle withTriggers(List<Trigger> others) {
        return new Lifecycle(
                preventDestroy,
                ignoresAll,
                ignoredPaths,
                createBeforeDestroy,
                others,
                preconditions,
                postconditions,
                location);
    }

    /** Returns whether all changes to a top-level attribute or block are ignored. */
    public boolean ignores(String attribute) {
        return ignoresAll || ignoredPaths.contains(List.of("." + attribute));
    }

    /**
     * Returns a copy with other ignored attributes. Used when a nested block is planned as a separate resource, which
     * inherits only the ignored paths inside that block.
     */
    public Lifecycle withIgnored(boolean all, List<List<String>> paths) {
        return new Lifecycle(
                preventDestroy, all, paths, createBeforeDestroy, triggers, preconditions, postconditions, location);
    }

    /** Returns a lifecycle that ignores the given attributes and has no other settings. */
    public Lifecycle withOnlyIgnored(boolean all, List<List<String>> paths) {
        return new Lifecycle(
                /* preventDestroy= */ Values.bool(false),
                all,
                paths,
                /* createBeforeDestroy= */ false,
                List.of(),
                List.of(),
                List.of(),
                location);
    }

    /**
     * Records {@code lifecycle { destroy = false }} as a mark in the spec of a provider's resource. A marked resource
     * is removed from the state instead of being destroyed. The state stores the mark with the spec, so the mark still
     * applies after the user has deleted the block. OpenTofu's {@code skip_destroy} works in the same way.
     */
    public static final class SkipDestroy {

        /** Terraform reserves this name, so no attribute has it. */
        private static final String KEY = "lifecycle";

        private static final Entries MARK = Entries.NONE.with("destroy", Values.bool(false));

        private SkipDestroy() {}

        public static boolean isIn(Address address, Entries spec) {
            return Kinds.isProviderResource(address.kind()) && spec.get(KEY).equals(MARK);
        }

        /** Returns a spec with or without the mark. */
        public static Entries set(Entries spec, boolean marked) {
            return spec.with(KEY, marked ? MARK : Value.NOTHING);
        }
    }
}
