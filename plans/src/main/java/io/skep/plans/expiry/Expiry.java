package io.skep.plans.expiry;

import io.skep.plans.core.model.ResourceState;
import io.skep.plans.resource.Address;
import io.skep.plans.schema.DurationSyntax;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The lifetime of a topology that sets {@code expires_after}.
 *
 * @param startedAt when the apply that first recorded the setting began
 */
public record Expiry(Instant startedAt, Duration lifetime) {

    /** The resource that records the lifetime in the state. */
    public static final Address ADDRESS = Address.of("expiry", "topology");

    public static final String EXPIRES_AFTER = "expires_after";

    static final String STARTED_AT = "started_at";

    /** Returns the expiry that a spec and its outputs describe, or empty if the clock has not been started. */
    public static Optional<Expiry> of(Entries spec, Entries outputs) {
        return Values.textOf(outputs, STARTED_AT)
                .flatMap(start -> Values.textOf(spec, EXPIRES_AFTER)
                        .flatMap(DurationSyntax::nanoseconds)
                        .map(nanos -> new Expiry(Instant.parse(start), Duration.ofNanos(nanos))));
    }

    /** Returns the expiry that a resource in the state records. */
    public static Optional<Expiry> of(ResourceState stored) {
        return of(stored.spec(), stored.outputs());
    }

    public Instant expiresAt() {
        return startedAt.plus(lifetime);
    }

    public boolean hasPassed(Instant now) {
        return !now.isBefore(expiresAt());
    }
}
