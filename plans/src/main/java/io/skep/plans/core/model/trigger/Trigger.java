package io.skep.plans.core.model.trigger;

import io.skep.plans.core.model.Change;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.text.value.Value.Entries;
import java.util.Optional;

/**
 * Says which changes bring a hazard about. Code that does not know what the plan changes attaches this to its warning, which then
 * refuses only a plan with such a change. A warning from reading the topology has {@link #ANY_CHANGE} by default.
 */
public interface Trigger extends Diagnostic.Extra {
    /** For a hazard that comes true whenever the resource is created or changed. */
    Trigger ANY_CHANGE = (_, _) -> true;

    /** For a hazard that a resource has from its first day, and that no later change makes worse. */
    Trigger CREATION = (_, stored) -> stored.isEmpty();

    /** Returns the trigger that a warning carries. */
    static Optional<Trigger> of(Diagnostic warning) {
        return warning.extras().stream()
                .filter(Trigger.class::isInstance)
                .map(Trigger.class::cast)
                .findFirst();
    }

    /**
     * Returns whether a change to one of the warning's resources brings the hazard about.
     *
     * @param stored the resource's spec in the state. It is also there if the resource was lost, and is now created again.
     */
    boolean isPulledBy(Change change, Optional<Entries> stored);
}
