package io.skep.plans.expiry;

import io.skep.plans.core.model.ResourceState;
import io.skep.plans.resource.Address;
import io.skep.plans.schema.MaybeKnown;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.value.Value.Entries;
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

    private record Spec(MaybeKnown<Duration> expiresAfter) {
        static final SpecReader<Spec> READER = SpecReader.of(Spec.class, ExpiryType.SCHEMA);
    }

    private record Outputs(Optional<String> startedAt) {
        static final SpecReader<Outputs> READER = SpecReader.of(Outputs.class);
    }

    /** Returns the expiry that a spec and its outputs describe, or empty if the clock has not been started. */
    public static Optional<Expiry> of(Entries spec, Entries outputs) {
        return Outputs.READER
                .read(outputs)
                .startedAt()
                .flatMap(start -> Spec.READER
                        .read(spec)
                        .expiresAfter()
                        .known()
                        .map(lifetime -> new Expiry(Instant.parse(start), lifetime)));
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
