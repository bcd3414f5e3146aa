package io.skep.plans.rehearsal;

import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a kind may know while it adapts one resource, and where it records how the copy differs.
 *
 * @param simulated whether the copy's hosts are simulated; otherwise they are lab hosts
 * @param state the real cluster's state
 * @param topology the real cluster's topology
 */
public record CopyContext(
        Address address, boolean simulated, State state, Topology topology, CopyDifferences differences) {

    /** Records a difference from the real cluster. */
    public void note(String text) {
        differences.add(address, text);
    }

    /** Records that the copy has no resources of this kind, and returns false for {@link Rehearsable#isCopied}. */
    public boolean leaveOut() {
        note("The copy has no " + address.kind() + " resources.");
        return false;
    }

    /** Returns the spec without the fields, and records the text if it had any of them. */
    public Entries remove(Entries spec, String text, String... fields) {
        Entries result = spec;
        for (String field : fields) {
            if (!List.of(Value.NOTHING, Entries.NONE, new Value.Items(List.of()))
                    .contains(spec.get(field))) {
                note(text);
                result = result.with(field, Value.NOTHING);
            }
        }
        return result;
    }

    /** Returns the spec without these fields of one of its nested blocks. */
    public Entries removeWithin(Entries spec, String block, String text, String... fields) {
        return spec.get(block) instanceof Entries inner ? spec.with(block, remove(inner, text, fields)) : spec;
    }

    /** Returns the spec without the fields that configure a log driver, if that driver sends logs off the host. */
    public Entries withLocalLogs(Entries spec, Optional<String> driver, String... fields) {
        return Set.of("json-file", "local", "journald", "none").contains(driver.orElse("local"))
                ? spec
                : remove(spec, "Logs stay on the copy.", fields);
    }

    /** Returns a real resource's stored spec and then its configured one, as far as it has them. */
    public Stream<Entries> realSpecs(Address resource) {
        return Stream.concat(
                state.resource(resource).stream().map(ResourceState::spec),
                Stream.ofNullable(topology.resources().get(resource)).map(Resource::spec));
    }

    /** Returns whether a real host has this driver in the state or, if it is new, in the topology. */
    public boolean hasDriver(Address host, String driver) {
        return realSpecs(host)
                .limit(1)
                .anyMatch(spec -> HostOutputs.of(spec).driver().equals(Optional.of(driver)));
    }

    /** Returns whether every real host is simulated, in which case lab hosts would not resemble them. */
    public boolean isRealClusterSimulated() {
        return Stream.concat(topology.resources().keySet().stream(), state.resources().keySet().stream())
                .filter(resource -> resource.is(Kinds.HOST))
                .allMatch(host -> hasDriver(host, "simulated"));
    }
}
