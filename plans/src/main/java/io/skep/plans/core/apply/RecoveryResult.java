package io.skep.plans.core.apply;

import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import java.util.List;

/**
 * The result of a recovery. None of it has been written yet.
 *
 * @param state the state to store
 * @param adopted the existing resources that were missing from the state and have been added; the next apply reconciles
 *     them with the topology
 * @param findings sentences for the user about what could not be determined or does not match the state
 */
public record RecoveryResult(State state, List<Address> adopted, List<String> findings) {
    public RecoveryResult {
        adopted = List.copyOf(adopted);
        findings = List.copyOf(findings);
    }
}
