package io.skep.plans.core.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.Collections;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The stored state of one resource.
 *
 * @param spec the last spec that was fully applied. During a create or update, the new spec is merged into it, so that
 *     skep remembers every attribute that it has set until the attribute is removed.
 * @param outputs the values that the resource reported, such as IDs and addresses
 * @param dependencies its dependencies when it was last applied; they determine the order of destruction once it is no
 *     longer in the topology
 * @param status the status of the last change to it
 * @param pendingSerial the serial of the apply that started the pending change, which a resumed step uses to find its
 *     detached commands; 0 if no change is pending or one of the resource's steps failed
 */
public record ResourceState(
        Address address,
        Entries spec,
        Entries outputs,
        @JsonProperty("needs") SortedSet<Address> dependencies,
        @JsonProperty("progress") ResourceStatus status,
        @JsonProperty("since") long pendingSerial) {
    /** The attribute of a stored spec that names the block which generated the resource. It is never a difference. */
    public static final String DECLARED_BY = "declared_by";

    /** The attribute of a spec that names the variables and files which it was made from. It is no part of a change. */
    public static final String OUTSIDE_VALUES = "outside_values";

    public ResourceState {
        dependencies = Collections.unmodifiableSortedSet(new TreeSet<>(dependencies));
    }

    /** Creates the state of a resource whose change is complete. */
    public static ResourceState settled(
            Address address, Entries spec, Entries outputs, SortedSet<Address> dependencies) {
        return new ResourceState(address, spec, outputs, dependencies, ResourceStatus.SETTLED, /* pendingSerial= */ 0);
    }

    /**
     * Returns whether a change was started but not completed, in which case the next plan cannot trust the stored
     * values.
     */
    public boolean isPending() {
        return status != ResourceStatus.SETTLED;
    }

    /**
     * Returns whether a provider was asked to create the object and no answer was recorded, as when skep is killed. The
     * object may then exist although skep does not know its ID. A create that reported failure does not count, because
     * a failure resets {@code pendingSerial} to 0.
     */
    public boolean mayBeOrphan() {
        return status == ResourceStatus.CREATING && pendingSerial > 0 && !Deciding.hasObject(outputs);
    }

    /** Returns whether this entry only records a create that reported failure and returned no outputs. */
    public boolean isFailedCreate() {
        return status == ResourceStatus.CREATING
                && pendingSerial == 0
                && outputs.entries().isEmpty();
    }

    /** Returns a copy with the given outputs merged in. A null value removes an output. */
    public ResourceState mergeOutputs(Entries newOutputs) {
        return new ResourceState(address, spec, outputs.updatedWith(newOutputs), dependencies, status, pendingSerial);
    }

    public ResourceState withSpec(Entries newSpec) {
        return new ResourceState(address, newSpec, outputs, dependencies, status, pendingSerial);
    }

    /**
     * Returns the state after one of the resource's steps has failed, so that a retry starts over instead of resuming.
     */
    public ResourceState afterFailure() {
        return new ResourceState(address, spec, outputs, dependencies, status, /* pendingSerial= */ 0);
    }

    /**
     * Returns a copy with another address. If a provider's object moves to another type, its previous type is kept in
     * {@link Deciding#MOVED_FROM}, so that the provider can convert the object.
     */
    public ResourceState withAddress(Address newAddress) {
        boolean changesType = !newAddress.kind().equals(address.kind())
                && Deciding.hasObject(outputs)
                && outputs.get(Deciding.MOVED_FROM) instanceof Value.Nothing;
        Entries moved = changesType ? outputs.with(Deciding.MOVED_FROM, Values.text(address.kind())) : outputs;
        return new ResourceState(newAddress, spec, moved, dependencies, status, pendingSerial);
    }

    /** Returns a copy in which dependencies have moved, given the new address for each old one. */
    public ResourceState withMovedDependencies(Map<Address, Address> moves) {
        SortedSet<Address> moved = dependencies.stream()
                .map(dependency -> moves.getOrDefault(dependency, dependency))
                .collect(Collectors.toCollection(TreeSet::new));
        return new ResourceState(address, spec, outputs, moved, status, pendingSerial);
    }

    /** Returns the resource as it was last applied. It has no source location. */
    public Resource toResource() {
        return new Resource(address, spec, dependencies, /* location= */ "");
    }
}
