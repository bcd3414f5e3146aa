package io.skep.plans.hcl.eval;

import io.skep.plans.hcl.codec.ValueLimits;
import io.skep.plans.hcl.eval.StrictEvaluation.Look;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Template;
import io.skep.plans.hcl.syntax.TemplatePart;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.ValuePrinter;
import java.util.ArrayList;
import java.util.List;

/** Strings with interpolations and directives. */
final class TemplateEvaluator {

    /** An empty part that makes the whole string secret. */
    private static final Value HIDING = new Value.Secret(new Text(""), new Value.Source("\"\"", Value.Entries.NONE));

    private final Evaluator evaluator;
    private final StrictEvaluation strictly;

    TemplateEvaluator(Evaluator evaluator, StrictEvaluation strictly) {
        this.evaluator = evaluator;
        this.strictly = strictly;
    }

    Value value(Template template, Scope scope) {
        Pieces pieces = new Pieces();
        collect(template.parts(), scope, pieces);
        if (!pieces.failures.isEmpty()) {
            throw EvaluationFailures.together(pieces.failures);
        }
        if (pieces.values.stream().anyMatch(OpaqueValues::hasLater)) {
            return strictly.later(template, scope, pieces.values);
        }
        return strictly.apply(
                template,
                List.of(),
                scope,
                pieces.values,
                Look.TOP,
                values -> new Text(Evaluator.normal(joined(values))));
    }

    private void collect(List<TemplatePart> parts, Scope scope, Pieces pieces) {
        for (TemplatePart part : parts) {
            switch (part) {
                case TemplatePart.Text text -> pieces.values.add(new Text(text.value()));
                case TemplatePart.Interpolation inner -> interpolation(inner.expression(), scope, pieces);
                case TemplatePart.IfDirective choice -> choose(choice, scope, pieces);
                case TemplatePart.ForDirective loop -> repeat(loop, scope, pieces);
            }
        }
    }

    private void interpolation(Expression expression, Scope scope, Pieces pieces) {
        try {
            Value value = evaluator.value(expression, scope);
            check(value, expression, scope);
            pieces.values.add(value);
        } catch (EvaluationFailure failure) {
            pieces.failures.add(failure);
        }
    }

    private static void check(Value value, Expression expression, Scope scope) {
        Value content = OpaqueValues.revealed(value);
        if (OpaqueValues.isLater(content) || Conversions.toText(content).isPresent()) {
            return;
        }
        String detail = content instanceof Nothing
                ? "This is null, which cannot be part of a string."
                : "This is " + ValuePrinter.kind(content) + ", which cannot be part of a string.";
        throw EvaluationFailures.of("Invalid template interpolation", detail, expression.range(), expression, scope);
    }

    private void choose(TemplatePart.IfDirective choice, Scope scope, Pieces pieces) {
        try {
            Value condition = evaluator.value(choice.condition(), scope);
            if (OpaqueValues.hasLater(condition)) {
                pieces.values.add(condition);
                return;
            }
            if (OpaqueValues.hasSecret(condition)) {
                pieces.values.add(HIDING);
            }
            boolean truth = OperatorEvaluator.truth(OpaqueValues.revealed(condition), choice.condition(), scope);
            collect(truth ? choice.whenTrue() : choice.whenFalse(), scope, pieces);
        } catch (EvaluationFailure failure) {
            pieces.failures.add(failure);
        }
    }

    private void repeat(TemplatePart.ForDirective loop, Scope scope, Pieces pieces) {
        try {
            Value collection = evaluator.value(loop.collection(), scope);
            if (OpaqueValues.isLater(collection)) {
                pieces.values.add(collection);
                return;
            }
            if (collection instanceof Value.Secret) {
                pieces.values.add(HIDING);
            }
            for (Iteration turn : Iteration.over(evaluator, collection, loop.collection(), scope)) {
                Scope inner = turn.scope(scope, loop.keyVariable(), loop.valueVariable());
                collect(loop.body(), inner, pieces);
            }
        } catch (EvaluationFailure failure) {
            pieces.failures.add(failure);
        }
    }

    private static String joined(List<Value> values) {
        StringBuilder joined = new StringBuilder();
        for (Value value : values) {
            joined.append(Conversions.toText(value).map(Text::text).orElse(""));
            ValueLimits.text(joined.length());
        }
        return joined.toString();
    }

    /** What a template is made of so far, and what went wrong with other parts of it. */
    private static final class Pieces {
        private final List<Value> values = new ArrayList<>();
        private final List<EvaluationFailure> failures = new ArrayList<>();
    }
}
