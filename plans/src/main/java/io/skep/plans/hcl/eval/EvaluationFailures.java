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

/** Makes evaluation failures, with the values of the references in the expression that failed. */
final class EvaluationFailures {

    private static final int MOST_VALUES = 6;

    private EvaluationFailures() {}

    static EvaluationFailure plain(String summary, String detail, SourceRange subject) {
        return new EvaluationFailure(List.of(Diagnostic.error(summary, detail, subject)));
    }

    /** A failure of an expression, with the values it took from the scope. */
    static EvaluationFailure of(String summary, String detail, SourceRange subject, Expression node, Scope scope) {
        return new EvaluationFailure(
                List.of(Diagnostic.error(summary, detail, subject).withValues(shown(node, scope))));
    }

    static EvaluationFailure of(Diagnostic diagnostic, Expression node, Scope scope) {
        return new EvaluationFailure(List.of(diagnostic.withValues(shown(node, scope))));
    }

    /** All that several failures have to tell. */
    static EvaluationFailure together(List<EvaluationFailure> failures) {
        return new EvaluationFailure(failures.stream()
                .flatMap(failure -> failure.diagnostics().stream())
                .toList());
    }

    static List<DiagnosticValue> shown(Expression node, Scope scope) {
        Map<String, DiagnosticValue> shown = new LinkedHashMap<>();
        for (ReferenceFinder.Reference reference : ReferenceFinder.in(node)) {
            String text = ExpressionPrinter.of(reference.node());
            if (shown.size() < MOST_VALUES && !shown.containsKey(text)) {
                value(reference, scope)
                        .ifPresent(value -> shown.put(text, new DiagnosticValue(text, ValuePrinter.brief(value))));
            }
        }
        return new ArrayList<>(shown.values());
    }

    private static Optional<Value> value(ReferenceFinder.Reference reference, Scope scope) {
        Optional<Root> root = scope.find(reference.root());
        try {
            return switch (root.orElse(null)) {
                case Root.Plain(Value value) -> follow(value, reference.names());
                case Root.Group group
                when !reference.names().isEmpty() ->
                    group.member(reference.names().getFirst(), Optional.empty())
                            .flatMap(value -> follow(
                                    value,
                                    reference
                                            .names()
                                            .subList(1, reference.names().size())));
                case Root.Group _ -> Optional.empty();
                case null -> Optional.empty();
            };
        } catch (EvaluationFailure _) {
            // A reference that has no value itself is what the failure is about, or was reported where it is defined.
            return Optional.empty();
        }
    }

    private static Optional<Value> follow(Value value, List<String> path) {
        Value at = value;
        for (String step : path) {
            if (!(at instanceof Entries entries) || !entries.entries().containsKey(step)) {
                return at instanceof Entries ? Optional.empty() : Optional.of(at);
            }
            at = entries.get(step);
        }
        return Optional.of(at);
    }
}
