package io.skep.cli.view.brief;

import io.skep.plans.core.config.ImpliedPackage;
import io.skep.plans.core.model.Change;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Set;

/** Recognizes the resources that no block declares, and that skep adds because others need them. */
public final class DerivedResources {

    private static final Set<String> KINDS =
            Set.of("firewall_member", Kinds.SWARM_FIREWALL, Kinds.NODE_IMAGES, Kinds.JOB_TIMERS);

    private final WrittenValues written;

    DerivedResources(WrittenValues written) {
        this.written = written;
    }

    /** Returns whether no block can declare a resource of this kind. */
    public static boolean includesKind(Address address) {
        return KINDS.contains(address.kind());
    }

    boolean includes(Change change) {
        return includesKind(change.address())
                || switch (change) {
                    case Change.Create create ->
                        isImpliedPackage(create.address(), create.after())
                                || (!create.resumed() && isDefaultNetwork(create.address(), create.after()));
                    case Change.Delete delete ->
                        isImpliedPackage(delete.address(), delete.before())
                                || StackValues.isDefaultNetwork(delete.address(), delete.before());
                    case Change.Replace replace -> isImpliedPackage(replace.address(), replace.after());
                    case Change.NoOp _, Change.Update _, Change.Forget _ -> false;
                };
    }

    /** A user's block of that label may install other programs. */
    private static boolean isImpliedPackage(Address address, Entries values) {
        return ImpliedPackage.at(address)
                .filter(implied -> Values.textsOf(values, "names").equals(List.of(implied.program())))
                .isPresent();
    }

    /** A default network with settings of its own is the user's. */
    private boolean isDefaultNetwork(Address address, Entries values) {
        return StackValues.isDefaultNetwork(address, values)
                && written.of(address, values).entries().isEmpty();
    }
}
