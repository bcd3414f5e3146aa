package io.skep.plans.core.plan;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.skep.plans.core.config.Directives.Check;
import io.skep.plans.core.deferral.Omissions;
import io.skep.plans.core.model.Condition;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.local.GitCommit;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * The contents of a plan other than its changes and steps.
 *
 * @param refreshSkipped whether the plan trusted the state instead of refreshing it
 * @param stateUpdates the entries that apply journals before its first step, in this order: moves, imports, refresh results
 * @param imports the import ID of each imported resource
 * @param conditions the conditions of the planned resources, resolved as far as possible
 * @param checks the topology's checks, resolved as far as possible
 * @param forecasts what the order rules expect the plan to cause besides its changes, such as services that restart. Also
 *     holds the {@code ignore_changes} fields that the refresh was given, so that apply can repeat the same refresh.
 * @param moduleInputs the source and the arguments of each instance of a shipped module, by its path
 * @param omissions the hosts that did not answer, and the changes that the plan leaves out
 * @param commit the commit at which the plan was made, if it changes a service
 */
public record PlanMetadata(
        PlanOptions.Mode mode,
        @JsonProperty("believed") boolean refreshSkipped,
        @JsonProperty("notes") List<JournalEntry> stateUpdates,
        @JsonProperty("imported") SortedMap<Address, String> imports,
        SortedMap<Address, Conditions> conditions,
        List<Check> checks,
        Entries forecasts,
        Selection selection,
        SortedMap<String, Entries> moduleInputs,
        Omissions omissions,
        Optional<GitCommit> commit) {

    /** The metadata of a plan that consists only of changes. */
    public static final PlanMetadata NONE = withOnly(PlanOptions.Mode.NORMAL, Entries.NONE);

    public PlanMetadata {
        stateUpdates = List.copyOf(stateUpdates);
        imports = Collections.unmodifiableSortedMap(new TreeMap<>(imports));
        conditions = Collections.unmodifiableSortedMap(new TreeMap<>(conditions));
        checks = List.copyOf(checks);
        moduleInputs = Collections.unmodifiableSortedMap(new TreeMap<>(moduleInputs));
    }

    /**
     * The {@code -target} and {@code -exclude} options of a plan, which the advice after a failed apply repeats.
     *
     * @param targets what each pattern matched
     */
    public record Selection(SortedMap<String, SortedSet<Address>> targets, List<String> excludes) {
        public static final Selection ALL = new Selection(new TreeMap<>(), List.of());
    }

    /** The preconditions and postconditions of a resource. */
    public record Conditions(
            @JsonProperty("before") List<Condition> preconditions,
            @JsonProperty("after") List<Condition> postconditions) {
        /** No conditions. */
        public static final Conditions NONE = new Conditions(List.of(), List.of());

        public Conditions {
            preconditions = List.copyOf(preconditions);
            postconditions = List.copyOf(postconditions);
        }
    }

    /** Returns the metadata of a plan whose steps a command has chosen. */
    public static PlanMetadata ofCommand(Entries forecasts) {
        return withOnly(PlanOptions.Mode.COMMAND, forecasts);
    }

    private static PlanMetadata withOnly(PlanOptions.Mode mode, Entries forecasts) {
        return new PlanMetadata(
                mode,
                /* refreshSkipped= */ false,
                List.of(),
                new TreeMap<>(),
                new TreeMap<>(),
                List.of(),
                forecasts,
                Selection.ALL,
                new TreeMap<>(),
                Omissions.NONE,
                Optional.empty());
    }

    PlanMetadata withForecasts(Entries further) {
        return new PlanMetadata(
                mode,
                refreshSkipped,
                stateUpdates,
                imports,
                conditions,
                checks,
                forecasts.overlaidWith(further),
                selection,
                moduleInputs,
                omissions,
                commit);
    }

    PlanMetadata withCommit(Optional<GitCommit> planned) {
        return new PlanMetadata(
                mode,
                refreshSkipped,
                stateUpdates,
                imports,
                conditions,
                checks,
                forecasts,
                selection,
                moduleInputs,
                omissions,
                planned);
    }

    /** Returns the conditions of a resource. */
    public Conditions conditions(Address address) {
        return conditions.getOrDefault(address, Conditions.NONE);
    }

    /** Returns the old address of every moved resource, keyed by its new address. */
    public SortedMap<Address, Address> moves() {
        TreeMap<Address, Address> moves = new TreeMap<>();
        for (JournalEntry update : stateUpdates) {
            if (update instanceof JournalEntry.Moved(Address from, Address to)
                    && !from.isDeposed()
                    && !to.isDeposed()) {
                moves.put(to, from);
            }
        }
        return moves;
    }
}
