package io.skep.drivers.host;

import io.skep.plans.core.model.Change;
import io.skep.plans.resource.Address;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A host for which a plan creates a machine.
 *
 * @param predecessor the host whose machine is deleted first, because this one replaces it or takes its name
 */
record NewHost(Address address, HostSpec spec, Optional<HostSpec> predecessor) {

    /**
     * Returns the hosts that get a new machine. A host whose interrupted creation is resumed has its machine already.
     */
    static List<NewHost> among(List<Change> changes) {
        Map<String, HostSpec> deletedByName = new HashMap<>();
        for (Change change : changes) {
            deletedBy(change).ifPresent(old -> deletedByName.put(old.name(), old));
        }
        List<NewHost> hosts = new ArrayList<>();
        for (Change change : changes) {
            if (change instanceof Change.Replace replace) {
                hosts.add(new NewHost(
                        change.address(), HostSpec.of(change.address(), replace.after()), deletedBy(change)));
            } else if (change instanceof Change.Create create && !create.resumed()) {
                HostSpec spec = HostSpec.of(change.address(), create.after());
                hosts.add(new NewHost(change.address(), spec, Optional.ofNullable(deletedByName.get(spec.name()))));
            }
        }
        return hosts;
    }

    /** Returns the host that a change deletes, if any. */
    static Optional<HostSpec> deletedBy(Change change) {
        return switch (change) {
            case Change.Delete delete -> Optional.of(HostSpec.of(change.address(), delete.before()));
            case Change.Replace replace ->
                replace.forgetsOld() ? Optional.empty() : Optional.of(HostSpec.of(change.address(), replace.before()));
            case Change.Create _, Change.Update _, Change.Forget _, Change.NoOp _ -> Optional.empty();
        };
    }
}
