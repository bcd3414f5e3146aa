package io.skep.plans.core.apply;

import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import java.util.List;

/**
 * The result of {@link RecoverOperation}. The caller is responsible for saving the state.
 *
 * @param state the recovered state
 * @param adopted the existing resources that were missing from the state and have been added; the next apply reconciles
 *     them with the topology
 * @param findings messages for the user about what could not be determined or does not match the state
 */
public record RecoveryResult(State state, List<Address> adopted, List<String> findings) {
    public RecoveryResult {
        adopted = List.copyOf(adopted);
        findings = List.copyOf(findings);
    }
}
