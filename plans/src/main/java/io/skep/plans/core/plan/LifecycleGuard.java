package io.skep.plans.core.plan;

import io.skep.plans.core.model.Capabilities.Naming;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Condition;
import io.skep.plans.core.model.Lifecycle;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.runtime.DeferredValues;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import java.util.Optional;

/** Rejects the changes that a resource's {@code lifecycle} block forbids or makes impossible. Has no side effects. */
record LifecycleGuard(ResourceTypes types, Lifecycle lifecycle, DeferredValues deferredValues) {

    /** Returns an error if the change is not allowed. */
    Optional<Diagnostic> check(Change change) {
        return switch (change) {
            case Change.Delete delete -> checkPreventDestroy(delete.address());
            case Change.Replace replace ->
                checkPreventDestroy(replace.address()).or(() -> checkCreateBeforeDestroy(replace));
            case Change.NoOp _, Change.Create _, Change.Update _, Change.Forget _ -> Optional.empty();
        };
    }

    private Optional<Diagnostic> checkPreventDestroy(Address address) {
        Condition preventDestroy =
                new Condition(deferredValues.resolveKnown(lifecycle.preventDestroy()), lifecycle.preventDestroy(), "");
        return switch (preventDestroy.verdict()) {
            case FAILS -> Optional.empty();
            case HOLDS ->
                Optional.of(Diagnostic.error(
                                "Resource cannot be destroyed",
                                "This plan would destroy " + address + ", but its lifecycle block ("
                                        + lifecycle.location() + ") sets prevent_destroy.")
                        .withHint("Leave the resource out of this plan with -exclude, or remove prevent_destroy."));
            case UNKNOWN ->
                Optional.of(Diagnostic.error(
                        "Unknown prevent_destroy value",
                        "This plan would destroy " + address + ", but the value of prevent_destroy ("
                                + lifecycle.location() + ") is known only after apply."));
        };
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
