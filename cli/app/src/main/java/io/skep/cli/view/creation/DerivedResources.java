package io.skep.cli.view.creation;

import io.skep.plans.core.config.ImpliedPackage;
import io.skep.plans.core.model.Change;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Recognizes the resources that no block declares, and that skep adds because others need them. */
final class DerivedResources {
    private static final Set<String> KINDS =
            Set.of("firewall_member", "node_images", Kinds.KEPT_IMAGES, Kinds.JOB_TIMERS);

    private DerivedResources() {}

    static boolean includes(Change.Create create, WrittenValues written) {
        Address address = create.address();
        Optional<ImpliedPackage> implied = ImpliedPackage.at(address);
        if (implied.isPresent()) {
            // A user's block of that label may install other programs.
            return Values.textsOf(create.after(), "names")
                    .equals(List.of(implied.get().program()));
        }
        return KINDS.contains(address.kind())
                || (address.is(Kinds.NETWORK)
                        && !create.resumed()
                        && StackValues.isPlainDefaultNetwork(create, written.of(create)));
    }
}
