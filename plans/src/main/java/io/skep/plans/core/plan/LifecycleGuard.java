package io.skep.plans.core.plan;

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
record LifecycleGuard(ResourceTypes types, Lifecycle lifecycle, DeferredValues resolution) {

    /** Returns an error if the change is not allowed. */
    Optional<Diagnostic> refuses(Change change) {
        return switch (change) {
            case Change.Delete delete -> destroyed(delete.address());
            case Change.Replace replace -> destroyed(replace.address()).or(() -> unable(replace));
            case Change.NoOp _, Change.Create _, Change.Update _, Change.Forget _ -> Optional.empty();
        };
    }

    private Optional<Diagnostic> destroyed(Address address) {
        Condition prevents =
                new Condition(resolution.known(lifecycle.preventDestroy()), lifecycle.preventDestroy(), "");
        return switch (prevents.verdict()) {
            case FAILS -> Optional.empty();
            case HOLDS ->
                Optional.of(Diagnostic.error(
                                "Resource cannot be destroyed",
                                "This plan would destroy " + address + ", but its lifecycle block (" + lifecycle.place() + ") sets prevent_destroy.")
                        .withHint("Leave the resource out of this plan with -exclude, or remove prevent_destroy."));
            case UNKNOWN ->
                Optional.of(Diagnostic.error(
                        "Unknown prevent_destroy value",
                        "This plan would destroy " + address + ", but the value of prevent_destroy (" + lifecycle.place() + ") is known only after apply."));
        };
    }

    private Optional<Diagnostic> unable(Change.Replace replace) {
        if (!replace.createFirst()) {
            return Optional.empty();
        }
        Address address = replace.address();
        Entries before = replace.before();
        Optional<String> why = replace.cause() == Change.Cause.NEEDS
                ? Optional.of("one of its dependencies is destroyed before being recreated")
                : types.of(address).alone(address, before, replace.after());
        return why.map(reason -> Diagnostic.error(
                        "Cannot create before destroy",
                        address + " sets create_before_destroy (" + lifecycle.place() + "), but " + reason + ".")
                .withHint("Remove create_before_destroy, or give the new resource a different name."));
    }
}
