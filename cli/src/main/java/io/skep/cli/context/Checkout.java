package io.skep.cli.context;

import io.skep.drivers.host.HostPaths;
import io.skep.drivers.host.MissingKeyCheck;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.config.VariableInput;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateStore;
import io.skep.plans.local.LocalPaths;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Adapts a shared state to the directory and the user of one command. */
public final class Checkout {
    private final SkepCommand skep;
    private final Map<Address, Entries> configured = new HashMap<>();
    private Optional<State> loaded = Optional.empty();

    public Checkout(SkepCommand skep) {
        this.skep = skep;
    }

    /** Loads the state for a command that works without a valid topology. If there is none, the stored paths apply. */
    public static Optional<State> state(SkepCommand skep, List<VariableInput> variables) {
        StateStore store = BackendConfig.here(skep, variables).store();
        Optional<State> state = store.load();
        store.remarks().forEach(remark -> skep.around().err().println("Warning: " + remark));
        if (state.isEmpty()) {
            return state;
        }
        Checkout checkout = new Checkout(skep);
        LoadedTopology.read(skep, skep.around().rooms().get(), variables).topology().ifPresent(checkout::use);
        return state.map(checkout::localize);
    }

    /** Takes the paths to local files from this topology. */
    public void use(Topology topology) {
        topology.resources().forEach((address, resource) -> configured.put(address, resource.spec()));
    }

    /** Takes the paths to local files from this saved plan. */
    public void use(Plan plan) {
        for (Change change : plan.changes()) {
            if (change instanceof Change.Delete delete) {
                configured.put(delete.address(), delete.before());
            }
        }
        plan.wanted().forEach((address, resource) -> configured.put(address, resource.spec()));
    }

    public StateStore localizing(StateStore store) {
        return new LocalizedStore(store, this::localize);
    }

    /** Refuses a plan that needs an SSH key which is not here. Loads the state only if this command has not done so yet. */
    public void requireKeys(Plan plan, StateStore store) {
        boolean hasAgent = !skep.environment().getOrDefault("SSH_AUTH_SOCK", "").isEmpty();
        loaded.or(store::load)
                .filter(state -> state.lineage().equals(plan.lineage()) && state.serial() == plan.serial())
                .ifPresent(state -> new MissingKeyCheck(new LocalPaths(skep.directory()), hasAgent).check(plan, state));
    }

    private State localize(State state) {
        State localized = HostPaths.localized(state, configured);
        loaded = Optional.of(localized);
        return localized;
    }
}
