package io.skep.plans.hcl.eval;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import java.util.List;

/**
 * Thrown when an expression cannot be evaluated. Carries the diagnostics for the user. They are empty if the error was
 * already reported elsewhere, for example for a local value that the expression refers to.
 */
public final class EvaluationFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient List<Diagnostic> diagnostics;

    public EvaluationFailure(List<Diagnostic> diagnostics) {
        super(
                diagnostics.isEmpty()
                        ? "already reported"
                        : diagnostics.getFirst().toString(),
                null,
                false,
                false);
        this.diagnostics = List.copyOf(diagnostics);
    }

    /** Creates a failure without diagnostics, for an error that was already reported. */
    public static EvaluationFailure alreadyReported() {
        return new EvaluationFailure(List.of());
    }

    public List<Diagnostic> diagnostics() {
        return diagnostics;
    }
}
