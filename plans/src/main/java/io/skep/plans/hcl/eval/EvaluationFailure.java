package io.skep.plans.hcl.eval;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.DiagnosticValue;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.eval.Root;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.ValuePrinter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Thrown when an expression cannot be evaluated. Carries the diagnostics for the user. They are empty if the error was
 * already reported elsewhere, for example for a local value that the expression refers to.
 */
public final class EvaluationFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final int MAX_SHOWN_VALUES = 6;

    private final transient List<Diagnostic> diagnostics;

    /** Marks the diagnostic for an object that lacks an attribute. */
    public record MissingAttribute(String name) implements Diagnostic.Extra {}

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

    static EvaluationFailure withoutValues(String summary, String detail, SourceRange subject) {
        return new EvaluationFailure(List.of(Diagnostic.error(summary, detail, subject)));
    }

    /** Creates a failure that shows the values the expression read from the scope. */
    static EvaluationFailure of(String summary, String detail, SourceRange subject, Expression node, Scope scope) {
        return new EvaluationFailure(
                List.of(Diagnostic.error(summary, detail, subject).withValues(referencedValues(node, scope))));
    }

    /** Does the same for a problem with the expression as a whole. */
    static EvaluationFailure of(String summary, String detail, Expression node, Scope scope) {
        return of(summary, detail, node.range(), node, scope);
    }

    static EvaluationFailure of(Diagnostic diagnostic, Expression node, Scope scope) {
        return new EvaluationFailure(List.of(diagnostic.withValues(referencedValues(node, scope))));
    }

    /** Combines the diagnostics of several failures into one failure. */
    static EvaluationFailure combine(List<EvaluationFailure> failures) {
        return new EvaluationFailure(failures.stream()
                .flatMap(failure -> failure.diagnostics().stream())
                .toList());
    }

    static List<DiagnosticValue> referencedValues(Expression node, Scope scope) {
        Map<String, DiagnosticValue> values = new LinkedHashMap<>();
        for (ReferenceFinder.Reference reference : ReferenceFinder.findAll(node)) {
            String text = ExpressionPrinter.print(reference.node());
            if (values.size() < MAX_SHOWN_VALUES && !values.containsKey(text)) {
                resolve(reference, scope)
                        .ifPresent(value -> values.put(text, new DiagnosticValue(text, ValuePrinter.summarize(value))));
            }
        }
        return new ArrayList<>(values.values());
    }

    private static Optional<Value> resolve(ReferenceFinder.Reference reference, Scope scope) {
        Optional<Root> root = scope.find(reference.root());
        try {
            return switch (root.orElse(null)) {
                case Root.Plain(Value value) -> followPath(value, reference.names());
                case Root.Group group
                when !reference.names().isEmpty() ->
                    // The key spares the group from evaluating its other members, one of which may be in progress.
                    group.member(
                                    reference.names().getFirst(),
                                    reference.names().stream()
                                            .skip(1)
                                            .findFirst()
                                            .map(Value.Text::new))
                            .flatMap(value -> followPath(
                                    value,
                                    reference
                                            .names()
                                            .subList(1, reference.names().size())));
                case Root.Group _ -> Optional.empty();
                case null -> Optional.empty();
            };
        } catch (EvaluationFailure _) {
            // Omit a reference that cannot be evaluated. Its error is either the one being reported, or was reported
            // where the value is defined.
            return Optional.empty();
        }
    }

    private static Optional<Value> followPath(Value value, List<String> path) {
        Value current = value;
        for (String step : path) {
            if (!(current instanceof Entries entries) || !entries.entries().containsKey(step)) {
                return current instanceof Entries ? Optional.empty() : Optional.of(current);
            }
            current = entries.get(step);
        }
        return Optional.of(current);
    }
}
