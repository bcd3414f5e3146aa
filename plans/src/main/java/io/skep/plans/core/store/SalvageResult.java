package io.skep.plans.core.store;

import io.skep.plans.core.state.State;
import java.util.List;
import java.util.Optional;

/**
 * What is still readable of a state.
 *
 * @param state the salvaged state; empty if nothing is readable
 * @param intact whether nothing is missing or damaged
 * @param messages the findings, as sentences for the user
 */
public record SalvageResult(Optional<State> state, boolean intact, List<String> messages) {

    /** The result if no state files exist. */
    public static final SalvageResult EMPTY = new SalvageResult(Optional.empty(), false, List.of());

    public SalvageResult {
        messages = List.copyOf(messages);
    }
}
