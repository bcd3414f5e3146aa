package io.skep.plans.core.deferral;

import io.skep.plans.core.model.Change;
import io.skep.plans.resource.Address;
import java.util.List;

/**
 * What a plan could not see, and the changes that it leaves out (guarantee 24). Each list is in address order.
 *
 * @param silentHosts the hosts that did not answer, and that the plan neither removes nor replaces
 * @param deferred the changes that wait for these hosts
 * @param unselected the changes that {@code -target} or {@code -exclude} leaves out
 */
public record Omissions(List<Address> silentHosts, List<Deferral> deferred, List<OmittedChange> unselected) {
    public static final Omissions NONE = new Omissions(List.of(), List.of(), List.of());

    public Omissions {
        silentHosts = List.copyOf(silentHosts);
        deferred = List.copyOf(deferred);
        unselected = List.copyOf(unselected);
    }

    /** Returns whether the cluster is known to match the topology once the plan has been applied. */
    public boolean isEmpty() {
        return equals(NONE);
    }

    /** Returns whether a change is a replacement whose old instance stays, because its deletion is deferred. */
    public boolean keepsOldInstance(Change change) {
        return change instanceof Change.Replace replace
                && replace.createBeforeDestroy()
                && deferred.stream()
                        .map(Deferral::address)
                        .anyMatch(old ->
                                old.isDeposed() && old.withoutDeposedSuffix().equals(change.address()));
    }

    /** Returns the deferred changes that wait for the given one directly. */
    public List<Deferral> heldBackBy(Deferral cause) {
        return deferred.stream()
                .filter(other -> other.waitsFor().contains(cause.address()))
                .toList();
    }
}
