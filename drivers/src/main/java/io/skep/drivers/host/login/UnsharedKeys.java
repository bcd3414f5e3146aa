package io.skep.drivers.host.login;

import io.skep.drivers.warning.HostWarnings;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.state.State;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import java.util.Optional;
import java.util.function.Supplier;

/** Refuses a rotation whose new key the other users of a state would not get. */
public final class UnsharedKeys {
    private UnsharedKeys() {}

    /** Returns the hazard of a plan for a state that is in a backend, and is not encrypted. */
    public static Optional<Diagnostic> check(Plan plan, Supplier<Optional<State>> state) {
        boolean rotates = plan.steps().stream().anyMatch(planned -> planned.step() instanceof SshKeysType.GenerateKeys);
        return rotates && state.get().filter(UnsharedKeys::usesGeneratedKey).isPresent()
                ? Optional.of(HostWarnings.NEW_KEY_NOT_SHARED
                        .about(
                                SshKeysType.ADDRESS,
                                "The state is not encrypted, so it cannot carry the new SSH key. Every other checkout"
                                        + " would be locked out of the hosts.")
                        .withHint("Set SKEP_STATE_PASSPHRASE, and run `skep state rekey` first."))
                : Optional.empty();
    }

    private static boolean usesGeneratedKey(State state) {
        return Address.ofKind(state.resources(), Kinds.HOST).values().stream()
                .anyMatch(host -> RotationRule.isGenerated(host.outputs()));
    }
}
