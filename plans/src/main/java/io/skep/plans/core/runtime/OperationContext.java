package io.skep.plans.core.runtime;

import io.skep.plans.apply.Hosts;
import io.skep.plans.apply.Pace;
import io.skep.plans.core.model.CredentialStore;
import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.model.ValueResolver;
import io.skep.plans.core.state.StateStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Everything an operation works with; made once, by the composition root.
 *
 * @param folder of the topology
 * @param ownFolder skep's own files for it
 * @param rules promises about order, in the order in which they are asked
 * @param logins what this machine keeps of them
 * @param environment the variables that skep was started with, by name
 * @param lineages gives a new UUID for a state that begins
 * @param parallelism how many looks or steps may be under way at once
 * @param patience how long to wait for the lock
 */
public record OperationContext(
        Path folder,
        Path ownFolder,
        ResourceTypes types,
        List<OrderRule> rules,
        StateStore store,
        Hosts hosts,
        CredentialStore logins,
        Function<String, Optional<String>> environment,
        ValueResolver resolving,
        EventListener listener,
        Pace pace,
        Supplier<String> lineages,
        int parallelism,
        Duration patience) {
    public OperationContext {
        rules = List.copyOf(rules);
    }

    /** The same with another state, and another folder for what skep keeps beside it. */
    public OperationContext keptIn(StateStore other, Path otherFolder) {
        return new OperationContext(
                folder,
                otherFolder,
                types,
                rules,
                other,
                hosts,
                logins,
                environment,
                resolving,
                listener,
                pace,
                lineages,
                parallelism,
                patience);
    }
}
