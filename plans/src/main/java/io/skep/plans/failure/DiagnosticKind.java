package io.skep.plans.failure;

import io.skep.plans.hcl.diagnostic.Diagnostic;

/** Marks a diagnostic that other code acts on, so that its wording is free to change. A saved plan does not keep the mark. */
public enum DiagnosticKind implements Diagnostic.Extra {
    /** A value is needed that is unknown. In an inspection, that may be only because nothing runs. */
    VALUE_UNKNOWN,

    /** A variable of the root module has neither a value nor a default. */
    VARIABLE_NOT_SET,

    /** The plan would store a secret in full, and the state is not encrypted. */
    ENCRYPTION_REQUIRED,
    /** The schema of a block's provider could not be loaded. */
    PROVIDER_UNUSABLE,

    /** A change would run a provisioner. With another state, it might not. */
    PROVISIONER;

    public boolean matches(Diagnostic diagnostic) {
        return diagnostic.extras().contains(this);
    }
}
