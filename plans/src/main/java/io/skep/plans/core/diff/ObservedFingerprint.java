package io.skep.plans.core.diff;

import io.skep.plans.core.format.CanonicalText;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.format.Sha256;
import io.skep.plans.core.model.Deciding;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value;

/** Computes a hash that shows whether two refreshes observed the same state. */
public final class ObservedFingerprint {

    private static final String ABSENT = Sha256.hex("absent"); // precomputed: every resource of a first plan is absent

    private ObservedFingerprint() {}

    /**
     * Returns the SHA-256 of an observed state in hexadecimal, with secrets represented by their digests. The caller
     * must mask secrets first, or the fingerprint could reveal a guessable value. The reason why a resource is
     * unreachable or foreign does not affect the result.
     */
    public static String of(Observed observed, SecretDigest digests) {
        return switch (observed) {
            case Observed.Present(var _, var outputs)
            when outputs.get(Deciding.OBJECT) instanceof Value.Masked object ->
                Sha256.hex("object\n" + object.digest());
            case Observed.Present(var values, var outputs) ->
                Sha256.hex("present\n" + CanonicalText.withMaskedSecrets(values, digests) + "\n"
                        + CanonicalText.withMaskedSecrets(outputs, digests));
            case Observed.Absent(String leftovers) -> leftovers.isEmpty() ? ABSENT : Sha256.hex("absent\n" + leftovers);
            case Observed.Unreachable _ -> Sha256.hex("unreachable");
            case Observed.Foreign _ -> Sha256.hex("foreign");
        };
    }
}
