package io.skep.swarm.manager.settings;

import static io.skep.plans.schema.Attribute.defaulted;
import static io.skep.plans.schema.Attribute.optional;

import io.skep.plans.schema.MaybeKnown;
import io.skep.plans.schema.PartlyKnown;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Values;
import java.util.List;

/**
 * How engine upgrades roll through a swarm: the {@code upgrade} block inside the {@code swarm} block. Omitted
 * attributes take their defaults.
 *
 * @param batch the number of workers to upgrade at once
 * @param canary the names or addresses of the hosts to upgrade first, one at a time
 * @param surge which services start extra tasks before a node's tasks are stopped: {@link #START_FIRST}, {@link #ALL}
 *     or {@link #NONE}
 * @param observe how long to watch each node before moving to the next, such as {@code 10s}; empty to skip watching
 */
public record UpgradePolicy(long batch, List<String> canary, String surge, String observe) {

    /** The block as it is written. */
    public record Given(
            MaybeKnown<Long> batch,
            PartlyKnown<List<String>> canary,
            MaybeKnown<String> surge,
            MaybeKnown<String> observe) {

        /**
         * Fills in the defaults for values that are unset or unknown: one node at a time, and extra
         * tasks only for {@code start-first} services.
         */
        UpgradePolicy policy() {
            return new UpgradePolicy(
                    batch.known().orElse(1L),
                    canary.known(),
                    surge.known().orElse(START_FIRST),
                    observe.known().orElse(""));
        }
    }

    /** The name of the block. */
    public static final String BLOCK = "upgrade";

    /**
     * Starts extra tasks only for services with the update order {@code start-first}, which already allow an extra task
     * to run.
     */
    public static final String START_FIRST = "start-first";

    /** Starts extra tasks for every replicated service. */
    public static final String ALL = "all";

    /** Starts no extra tasks. */
    public static final String NONE = "none";

    static final Schema SCHEMA = Schema.of(
            defaulted(
                    "batch",
                    new Type.Number(/* whole= */ true),
                    Values.number(1),
                    "How many workers may be out of service at once."),
            optional(
                    "canary",
                    new Type.ListOf(new Type.Text(), /* ordered= */ true),
                    "Names or addresses of hosts to upgrade first, one at a time. If one fails, the upgrade stops."),
            defaulted(
                    "surge",
                    new Type.OneOf(List.of(START_FIRST, ALL, NONE)),
                    Values.text(START_FIRST),
                    "Which services start extra tasks before a drain: those with the update order start-first, all, or none."),
            optional(
                    "observe",
                    new Type.Duration(),
                    "How long to monitor an upgraded node before draining the next one."));
}
