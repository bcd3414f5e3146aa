package io.skep.plans.core.diff;

import io.skep.plans.core.model.Capabilities.Naming;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Lifecycle;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import java.util.Optional;

/** Rejects the changes that a resource's {@code lifecycle} block makes impossible. Has no side effects. */
public record LifecycleGuard(ResourceTypes types, Lifecycle lifecycle) {

    /** Returns an error if the change is not allowed. */
    public Optional<Diagnostic> check(Change change) {
        return change instanceof Change.Replace replace ? checkCreateBeforeDestroy(replace) : Optional.empty();
    }

    private Optional<Diagnostic> checkCreateBeforeDestroy(Change.Replace replace) {
        if (!replace.createBeforeDestroy()) {
            return Optional.empty();
        }
        Address address = replace.address();
        Entries before = replace.before();
        Optional<String> conflict = replace.cause() == Change.Cause.NEEDS
                ? Optional.of("one of its dependencies is destroyed before being recreated")
                : Naming.of(types.of(address)).coexistenceConflict(address, before, replace.after());
        return conflict.map(reason -> Diagnostic.error(
                        "Cannot create before destroy",
                        address + " sets create_before_destroy (" + lifecycle.location() + "), but " + reason + ".")
                .withHint("Remove create_before_destroy, or give the new resource a different name."));
    }
}
