package io.skep.plans.core.state;

import io.skep.plans.core.model.ResourceState;
import io.skep.plans.release.ReleaseRecord;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/**
 * Rewrites the values in snapshots and journals, and leaves their structure as it is.
 *
 * @param specs rewrites the spec of a resource
 * @param outputs rewrites an output of the topology, given its name
 * @param messages rewrites the error of a step
 */
public record StateFilter(
        BiFunction<Address, Entries, Entries> specs,
        BiFunction<String, Value, Value> outputs,
        UnaryOperator<String> messages) {
    /** Changes nothing. */
    public static final StateFilter NONE =
            new StateFilter((_, spec) -> spec, (_, output) -> output, UnaryOperator.identity());

    public State apply(State state) {
        SortedMap<Address, ResourceState> resources = new TreeMap<>(state.resources());
        resources.replaceAll((_, stored) -> apply(stored));
        SortedMap<String, ReleaseRecord> releases = new TreeMap<>(state.releases());
        releases.replaceAll((_, record) -> record.withSpecs(specs));
        return new State(
                state.lineage(),
                state.serial(),
                state.topology(),
                resources,
                filtered(state.outputs()),
                releases,
                state.protections());
    }

    public ResourceState apply(ResourceState stored) {
        return stored.withSpec(specs.apply(stored.address(), stored.spec()));
    }

    public JournalEntry apply(JournalEntry entry) {
        return switch (entry) {
            case JournalEntry.Begun(String step, Address address, String title, var intent) ->
                new JournalEntry.Begun(step, address, title, intent.map(found -> filtered(address, found)));
            case JournalEntry.Failed(String step, Address address, String error) ->
                new JournalEntry.Failed(step, address, messages.apply(error));
            case JournalEntry.Settled(ResourceState stored) -> new JournalEntry.Settled(apply(stored));
            case JournalEntry.Outputs(var values) -> new JournalEntry.Outputs(filtered(values));
            case JournalEntry.Released(String subject, ReleaseRecord record) ->
                new JournalEntry.Released(subject, record.withSpecs(specs));
            case JournalEntry.Opened _,
                    JournalEntry.Restored _,
                    JournalEntry.Protection _,
                    JournalEntry.Done _,
                    JournalEntry.Gone _,
                    JournalEntry.Moved _,
                    JournalEntry.Closed _ -> entry;
        };
    }

    private Intent filtered(Address address, Intent intent) {
        return new Intent(
                intent.status(), intent.newInstance(), specs.apply(address, intent.spec()), intent.dependencies());
    }

    private SortedMap<String, Value> filtered(SortedMap<String, Value> values) {
        SortedMap<String, Value> filtered = new TreeMap<>(values);
        filtered.replaceAll(outputs);
        return filtered;
    }
}
