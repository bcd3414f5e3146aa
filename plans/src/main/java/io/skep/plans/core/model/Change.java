package io.skep.plans.core.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.skep.plans.core.model.Lifecycle.SkipDestroy;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;
import java.util.Optional;

/** The action that a plan takes on one resource. Each kind of change has its own symbol in plan output. */
public sealed interface Change {

    Address address();

    /** Returns the symbol shown in plan output: one of {@code + ~ - -/+ +/- . <=} or a space. */
    String symbol();

    /** Leaves the resource unchanged. */
    record NoOp(Address address) implements Change {
        @Override
        public String symbol() {
            return " ";
        }
    }

    /**
     * Creates the resource. {@code resumed} is true if the resource already exists and only needs to be completed,
     * because an earlier run was interrupted or it was set up without skep. For a data source, this is a read during apply.
     */
    record Create(Address address, Entries after, boolean resumed) implements Change {
        @Override
        public String symbol() {
            return isRead() ? "<=" : "+";
        }

        /** Returns whether this reads a data source, and so creates nothing. */
        public boolean isRead() {
            return address.is(Kinds.DATA);
        }
    }

    /** Updates the resource in place. {@code before} holds the observed values. */
    record Update(Address address, Entries before, Entries after, List<Difference> differences) implements Change {
        public Update {
            differences = List.copyOf(differences);
        }

        @Override
        public String symbol() {
            return "~";
        }
    }

    /** The reason for a replacement. */
    enum Cause {
        /** Some of the differences cannot be applied in place. */
        DIFFERENCES,
        /** A dependency is being replaced. */
        NEEDS,
        /** The user requested the replacement. */
        REQUESTED,
        /** Something listed in {@code replace_triggered_by} changes. */
        TRIGGERED,
        /** An earlier creation of the resource failed, and left an object behind. */
        TAINTED
    }

    /**
     * Destroys and recreates the resource.
     *
     * @param createBeforeDestroy whether the new instance is created before the old one is destroyed
     */
    record Replace(
            Address address,
            Entries before,
            Entries after,
            List<Difference> differences,
            @JsonProperty("createFirst") boolean createBeforeDestroy,
            Cause cause)
            implements Change {
        public Replace {
            differences = List.copyOf(differences);
        }

        /**
         * Returns whether the old object is only removed from the state and not destroyed, because the block sets
         * {@code destroy = false}. That setting is stored in {@code before}; see {@link SkipDestroy}.
         */
        public boolean forgetsOld() {
            return SkipDestroy.isIn(address, before);
        }

        @Override
        public String symbol() {
            return createBeforeDestroy ? "+/-" : "-/+";
        }
    }

    /** Destroys the resource. {@code reason} explains why to the user. */
    record Delete(Address address, Entries before, String reason) implements Change {
        /**
         * The reason for deleting a deposed instance. Saved plans store this exact text and {@link #isDeposed} compares
         * against it, so it must not change.
         */
        private static final String DEPOSED_REASON = "another was made for it";

        /** The reason of every deletion in a plan that destroys the whole topology. */
        public static final String TEARDOWN_REASON = "all resources are being destroyed";

        /** Creates the deletion of a deposed instance: the old instance of a create-before-destroy replacement. */
        public static Delete ofDeposed(Address address, Entries before) {
            return new Delete(address, before, DEPOSED_REASON);
        }

        /**
         * Returns whether this deletes a deposed instance. If so, callers must not assume that its replacement exists.
         */
        public boolean isDeposed() {
            return reason.equals(DEPOSED_REASON);
        }

        @Override
        public String symbol() {
            return "-";
        }
    }

    /**
     * Removes the resource from the state without touching it. {@code reason} explains why, for example that it no
     * longer exists or is unreachable.
     */
    record Forget(Address address, String reason) implements Change {
        @Override
        public String symbol() {
            return ".";
        }
    }

    /** Returns whether this change creates, updates or replaces the resource. */
    default boolean builds() {
        return this instanceof Create || this instanceof Update || this instanceof Replace;
    }

    /** Returns whether the change deletes or replaces the resource. */
    default boolean destroys() {
        return this instanceof Delete || this instanceof Replace;
    }

    /** Returns whether the change gives an attribute a new value, which it does for all if it creates or replaces the resource. */
    default boolean setsAttribute(String path) {
        return this instanceof Update update
                ? update.differences().stream().map(Difference::path).anyMatch(path::equals)
                : builds();
    }

    /** Returns the resource's values before the change, unless it creates the resource or does not touch it. */
    default Optional<Entries> valuesBefore() {
        return switch (this) {
            case Update update -> Optional.of(update.before());
            case Replace replace -> Optional.of(replace.before());
            case Delete delete -> Optional.of(delete.before());
            case Create _, NoOp _, Forget _ -> Optional.empty();
        };
    }

    /** Returns the resource's values after a change that {@link #builds} it. */
    default Optional<Entries> valuesAfter() {
        return switch (this) {
            case Create create -> Optional.of(create.after());
            case Update update -> Optional.of(update.after());
            case Replace replace -> Optional.of(replace.after());
            case Delete _, NoOp _, Forget _ -> Optional.empty();
        };
    }

    /** Returns what an update or a replacement changes. Other changes have no differences. */
    default List<Difference> differences() {
        return List.of();
    }
}
