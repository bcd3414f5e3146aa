package io.skep.plans.core.diff;

import io.skep.plans.core.format.CanonicalText;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.format.Sha256;
import io.skep.plans.resource.Observed;
import java.nio.charset.StandardCharsets;

/** A short text that tells whether two looks saw the same. */
public final class ObservedFingerprint {

    private static final String ABSENT = hash("absent"); // of each resource of a first plan

    private ObservedFingerprint() {}

    /**
     * SHA-256 as hex of what was seen, secrets by their digests. What is secret must have been covered before, lest the fingerprint give
     * away a content one can guess. Why something is unreachable or foreign does not count.
     */
    public static String of(Observed seen, SecretDigest digests) {
        return switch (seen) {
            case Observed.Present(var values, var outputs) ->
                hash("present\n" + CanonicalText.masking(values, digests) + "\n"
                        + CanonicalText.masking(outputs, digests));
            case Observed.Absent(String left) -> left.isEmpty() ? ABSENT : hash("absent\n" + left);
            case Observed.Unreachable _ -> hash("unreachable");
            case Observed.Foreign _ -> hash("foreign");
        };
    }

    private static String hash(String text) {
        return Sha256.hex(text.getBytes(StandardCharsets.UTF_8));
    }
}
