package io.skep.provision.wireguard;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.net.PublicAddresses;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Keeps a new node out of the swarm if its address turns out to be public, and the plan has no {@link DataPathTunnels} because
 * it could not know that. The next plan does.
 */
public final class UnencryptedJoinCheck {

    /** The specs of the nodes that are yet to be checked. */
    private final Map<Address, Entries> unchecked = new TreeMap<>();

    /** Must be called before the first step. */
    public UnencryptedJoinCheck(SortedMap<Address, Resource> resources, ReadContext context) {
        if (DataPathTunnels.isLeftToSkep(resources)
                && DataPathTunnels.among(resources).findAny().isEmpty()) {
            Address.ofKind(resources, Kinds.NODE).forEach((address, node) -> {
                if (!DataPathTunnels.hasJoined(context.outputs(address))
                        && !(context.observed(address) instanceof Observed.Present)) {
                    unchecked.put(address, Entries.NONE.with("data_path_addr", DataPathAddress.chosenIn(node.spec())));
                }
            });
        }
    }

    /** Throws if the step is for such a node. */
    public void check(Step step, ApplyContext context) throws InterruptedException {
        Entries spec = unchecked.get(step.address());
        if (spec == null) {
            return;
        }
        Optional<String> address =
                DataPathAddress.of(step.address(), context.resolve(spec)).find(context);
        if (address.filter(PublicAddresses::isPublic).isPresent()) {
            throw new UserError(
                    step.address().label() + " has got the public address " + address.get()
                            + ", which the plan could not know. The next plan adds the tunnels that encrypt its traffic",
                    NextStep.skep("apply"),
                    NextStep.manual(
                            "To have them in the first plan, set encrypt_data_path = true in the swarm block."));
        }
    }
}
