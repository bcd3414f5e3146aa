package io.skep.plans.hcl.diagnostic;

/**
 * A value involved in a problem, shown together with the diagnostic.
 *
 * @param expression the expression as written in the file, such as {@code var.size}
 * @param value the human-readable value; the caller has already redacted secrets, so it is safe to print
 */
public record DiagnosticValue(String expression, String value) {}
