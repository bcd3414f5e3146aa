package io.skep.plans.core.runtime;

import io.skep.plans.apply.Hosts;
import io.skep.plans.apply.Pace;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.model.secret.CredentialStore;
import io.skep.plans.core.model.secret.ValueResolver;
import io.skep.plans.core.state.StateStore;
import io.skep.plans.core.survey.PlanRules;
import io.skep.plans.provider.protocol.Providers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The dependencies and settings that the plan, apply, refresh and recover operations share.
 *
 * @param directory the topology's directory
 * @param dataDirectory the directory for skep's own files for this topology
 * @param rules the ordering rules, checks, surveys and forecasts
 * @param credentials the registry credentials stored on the local machine
 * @param environment looks up the environment variables with which skep was started
 * @param lineageGenerator generates the UUID of a new state
 * @param parallelism the maximum number of concurrent reads or steps
 * @param lockTimeout how long to wait for the state lock
 * @param redactor the secrets of the run, to which operations add those that they reveal or observe
 */
public record OperationContext(
        Path directory,
        Path dataDirectory,
        ResourceTypes types,
        PlanRules rules,
        StateStore store,
        Hosts hosts,
        CredentialStore credentials,
        Function<String, Optional<String>> environment,
        ValueResolver resolver,
        EventListener listener,
        Pace clock,
        Supplier<String> lineageGenerator,
        int parallelism,
        Duration lockTimeout,
        Redactor redactor,
        Providers providers) {

    /** Returns a copy that reaches the hosts through other connections. */
    public OperationContext withHosts(Hosts newHosts) {
        return with(store, dataDirectory, newHosts);
    }

    /** Returns a copy with another state store and data directory. */
    public OperationContext withStore(StateStore newStore, Path newDataDirectory) {
        return with(newStore, newDataDirectory, hosts);
    }

    private OperationContext with(StateStore newStore, Path newDataDirectory, Hosts newHosts) {
        return new OperationContext(
                directory,
                newDataDirectory,
                types,
                rules,
                newStore,
                newHosts,
                credentials,
                environment,
                resolver,
                listener,
                clock,
                lineageGenerator,
                parallelism,
                lockTimeout,
                redactor,
                providers);
    }
}
