package io.skep.cli.context;

import io.skep.cli.warning.WarningLine;
import io.skep.drivers.host.HostPaths;
import io.skep.drivers.rules.MissingKeyCheck;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.config.VariableInput;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateStore;
import io.skep.plans.core.store.DecoratedStore;
import io.skep.plans.local.LocalPaths;
import io.skep.plans.provider.object.StoredSecret;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Adapts a loaded state to the machine that runs skep. A state may be shared by several users, but it contains paths to
 * local files, such as SSH keys and known hosts. This class replaces those paths with the ones in the current user's
 * topology or saved plan. Each instance serves one command.
 */
public final class StateLocalizer {
    private final SkepCommand skep;
    private final Map<Address, Entries> configuredSpecs = new ConcurrentHashMap<>();
    private Optional<State> lastLoadedState = Optional.empty();

    public StateLocalizer(SkepCommand skep) {
        this.skep = skep;
    }

    /**
     * Loads and localizes the state for a command that does not require a valid topology. If the topology is invalid,
     * the paths stored in the state are used.
     */
    public static Optional<State> loadState(SkepCommand skep, List<VariableInput> variables) {
        StateStore store = BackendConfig.current(skep, variables).store();
        Optional<State> state = store.load();
        store.warnings().forEach(warning -> skep.context().err().println(WarningLine.of(warning)));
        if (state.isEmpty()) {
            return state;
        }
        StateLocalizer localizer = new StateLocalizer(skep);
        LoadedTopology.read(skep, skep.context().components().get(), variables)
                .withValuesOf(() -> state, skep.context().components().get())
                .topology()
                .ifPresent(localizer::usePathsFrom);
        return state.map(localizer::localize);
    }

    /** Uses the local file paths in the given topology for every state that is loaded from now on. */
    public void usePathsFrom(Topology topology) {
        topology.resources().forEach((address, resource) -> configuredSpecs.put(address, resource.spec()));
    }

    /** Uses the local file paths in the given saved plan for every state that is loaded from now on. */
    public void usePathsFrom(Plan plan) {
        for (Change change : plan.changes()) {
            if (change instanceof Change.Delete delete) {
                configuredSpecs.put(delete.address(), delete.before());
            }
        }
        plan.desired().forEach((address, resource) -> configuredSpecs.put(address, resource.spec()));
    }

    public Optional<State> lastLoadedState() {
        return lastLoadedState;
    }

    /** Returns a store that localizes every state that it loads. */
    public StateStore wrap(StateStore store) {
        return DecoratedStore.localized(store, this::localize);
    }

    /**
     * Rejects a plan that needs an SSH key that is not on this machine. Loads the state only if this command has not
     * done so yet.
     */
    public void requireKeys(Plan plan, StateStore store) {
        boolean hasAgent = !skep.environment().getOrDefault("SSH_AUTH_SOCK", "").isEmpty();
        lastLoadedState
                .or(store::load)
                .filter(state -> state.lineage().equals(plan.lineage()) && state.serial() == plan.serial())
                .ifPresent(state -> new MissingKeyCheck(new LocalPaths(skep.directory()), hasAgent).check(plan, state));
    }

    private State localize(State state) {
        State localized = withConfiguredProviders(HostPaths.localize(state, configuredSpecs));
        lastLoadedState = Optional.of(localized);
        return localized;
    }

    /**
     * Replaces each provider's stored configuration with the one in the topology or saved plan. Commands such as
     * destroy and status work from the state, but must connect to a provider with its current settings.
     */
    private State withConfiguredProviders(State state) {
        State result = state;
        for (ResourceState stored :
                Address.ofKind(state.resources(), Kinds.PROVIDER).values()) {
            Entries spec = configuredSpecs.get(stored.address());
            // Keep the stored configuration if the new one depends on outputs that are not known yet, or if only the
            // new one contains a stored secret.
            if (spec != null
                    && OpaqueValues.origins(List.of(spec)).isEmpty()
                    && (!StoredSecret.isIn(spec) || StoredSecret.isIn(stored.spec()))) {
                result = result.with(
                        ResourceState.settled(stored.address(), spec, stored.outputs(), stored.dependencies()));
            }
        }
        return result;
    }
}
