package io.skep.plans.text.jackson;

import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.eval.function.Functions;

/**
 * The settings for evaluating expressions while HCL is read.
 *
 * @param scope the variables that expressions may reference
 * @param functions the functions that expressions may call
 * @param revealsSecrets whether secrets are returned in plain text. If false, an expression that yields a secret is
 *     rejected, because whatever Jackson produces from it (an object, a log line, another file) is no longer marked as
 *     secret.
 */
public record Evaluation(Scope scope, Functions functions, boolean revealsSecrets) {

    /** Creates settings that reject secrets. */
    public Evaluation(Scope scope, Functions functions) {
        this(scope, functions, false);
    }

    /**
     * Returns a copy that reveals secrets in plain text. The caller is responsible for protecting the values it reads.
     */
    public Evaluation revealingSecrets() {
        return new Evaluation(scope, functions, true);
    }
}
