package io.skep.plans.hcl.diagnostic;

/** The severity of a {@link Diagnostic}. An error stops the command before it changes anything; a warning does not. */
public enum Severity {
    ERROR,
    WARNING
}
