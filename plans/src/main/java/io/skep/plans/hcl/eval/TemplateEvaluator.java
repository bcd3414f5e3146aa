package io.skep.plans.hcl.eval;

import io.skep.plans.hcl.codec.ValueLimits;
import io.skep.plans.hcl.eval.StrictEvaluation.OperandDepth;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.Template;
import io.skep.plans.hcl.syntax.TemplatePart;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Outline;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;

/** Evaluates string templates with interpolations and directives. */
final class TemplateEvaluator {

    /** An empty sensitive string. Adding it to the parts of a template makes the whole result sensitive. */
    private static final Value SENSITIVE_MARKER =
            new Value.Secret(new Text(""), new Value.Source("\"\"", Value.Entries.NONE));

    private final Evaluator evaluator;
    private final StrictEvaluation strict;

    TemplateEvaluator(Evaluator evaluator, StrictEvaluation strict) {
        this.evaluator = evaluator;
        this.strict = strict;
    }

    Value evaluate(Template template, Scope scope) {
        Fragments fragments = new Fragments();
        collect(template.parts(), scope, fragments);
        if (!fragments.failures.isEmpty()) {
            throw EvaluationFailure.combine(fragments.failures);
        }
        if (fragments.values.stream().anyMatch(OpaqueValues::containsUnknown)) {
            List<Value> start =
                    fragments.values.stream().takeWhile(Text.class::isInstance).toList();
            return strict.defer(template, scope, fragments.values, Outline.startingWith(Values.normalize(join(start))));
        }
        return strict.apply(
                template,
                List.of(),
                scope,
                fragments.values,
                OperandDepth.SHALLOW,
                values -> new Text(Values.normalize(join(values))));
    }

    private void collect(List<TemplatePart> parts, Scope scope, Fragments fragments) {
        for (TemplatePart part : parts) {
            try {
                switch (part) {
                    case TemplatePart.Text text -> fragments.values.add(new Text(text.value()));
                    case TemplatePart.Interpolation inner -> collectInterpolation(inner.expression(), scope, fragments);
                    case TemplatePart.IfDirective directive -> collectIf(directive, scope, fragments);
                    case TemplatePart.ForDirective loop -> collectFor(loop, scope, fragments);
                }
            } catch (EvaluationFailure failure) {
                fragments.failures.add(failure);
            }
        }
    }

    private void collectInterpolation(Expression expression, Scope scope, Fragments fragments) {
        Value value = evaluator.evaluateOrThrow(expression, scope);
        requireInterpolatable(value, expression, scope);
        fragments.values.add(value);
    }

    private static void requireInterpolatable(Value value, Expression expression, Scope scope) {
        Value content = OpaqueValues.reveal(value);
        if (OpaqueValues.isUnknown(content) || Conversions.toText(content).isPresent()) {
            return;
        }
        String detail = content instanceof Nothing
                ? "Cannot interpolate null into a string."
                : "Cannot interpolate " + ValuePrinter.describeType(content) + " into a string.";
        throw EvaluationFailure.of("Invalid template interpolation", detail, expression, scope);
    }

    private void collectIf(TemplatePart.IfDirective directive, Scope scope, Fragments fragments) {
        Value condition = evaluator.evaluateOrThrow(directive.condition(), scope);
        if (OpaqueValues.containsUnknown(condition)) {
            fragments.values.add(condition);
            return;
        }
        if (OpaqueValues.containsSecret(condition)) {
            fragments.values.add(SENSITIVE_MARKER);
        }
        boolean isTrue = OperatorEvaluator.requireBool(OpaqueValues.reveal(condition), directive.condition(), scope);
        collect(isTrue ? directive.whenTrue() : directive.whenFalse(), scope, fragments);
    }

    private void collectFor(TemplatePart.ForDirective loop, Scope scope, Fragments fragments) {
        Value collection = evaluator.evaluateOrThrow(loop.header().collection(), scope);
        if (OpaqueValues.isUnknown(collection)) {
            fragments.values.add(collection);
            return;
        }
        if (collection instanceof Value.Secret) {
            fragments.values.add(SENSITIVE_MARKER);
        }
        for (Iteration iteration :
                Iteration.over(evaluator, collection, loop.header().collection(), scope)) {
            Scope inner = iteration.bodyScope(scope, loop.header());
            collect(loop.body(), inner, fragments);
        }
    }

    private static String join(List<Value> values) {
        StringBuilder result = new StringBuilder();
        for (Value value : values) {
            result.append(Conversions.toText(value).map(Text::text).orElse(""));
            ValueLimits.checkStringLength(result.length());
        }
        return result.toString();
    }

    /** The parts of a template that have been evaluated so far, and the failures of the others. */
    private static final class Fragments {
        private final List<Value> values = new ArrayList<>();
        private final List<EvaluationFailure> failures = new ArrayList<>();
    }
}
