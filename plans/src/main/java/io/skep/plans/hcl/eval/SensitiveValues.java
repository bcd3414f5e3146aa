package io.skep.plans.hcl.eval;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Secret;
import java.util.ArrayList;
import java.util.List;

/**
 * What an evaluator has seen of sensitive values, so that they can be kept out of any output. Not thread-safe.
 *
 * @param secrets every secret that was computed, whether or not a resource uses it
 * @param disclosed the results of {@code nonsensitive}
 */
public record SensitiveValues(List<Secret> secrets, List<Value> disclosed) {
    /** Creates an empty record, which its evaluator fills. */
    public SensitiveValues() {
        this(new ArrayList<>(), new ArrayList<>());
    }

    /** Records a secret and returns it. */
    public Secret add(Secret secret) {
        secrets.add(secret);
        return secret;
    }
}
