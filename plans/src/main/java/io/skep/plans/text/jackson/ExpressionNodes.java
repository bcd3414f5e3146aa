package io.skep.plans.text.jackson;

import io.skep.plans.hcl.eval.EvaluationFailure;
import io.skep.plans.hcl.eval.Evaluator;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.FunctionCall;
import io.skep.plans.hcl.syntax.Expression.ObjectConstructor;
import io.skep.plans.hcl.syntax.Expression.ObjectEntry;
import io.skep.plans.hcl.syntax.Expression.Template;
import io.skep.plans.hcl.syntax.Expression.TemplateWrap;
import io.skep.plans.hcl.syntax.Expression.TupleConstructor;
import io.skep.plans.hcl.syntax.Expression.Variable;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.hcl.syntax.TemplatePart;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.eval.function.Functions;
import io.skep.plans.text.jackson.HclNode.Entry;
import io.skep.plans.text.jackson.HclNode.ListNode;
import io.skep.plans.text.jackson.HclNode.ObjectKind;
import io.skep.plans.text.jackson.HclNode.ObjectValueNode;
import io.skep.plans.text.jackson.HclNode.Scalar;
import io.skep.plans.text.value.Value;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Converts expressions to nodes. List and object literals keep the source ranges of their elements; all other
 * expressions are evaluated. Without an {@link Evaluation}, an expression that references a variable or calls a
 * function becomes the equivalent template string of HCL's JSON syntax.
 */
final class ExpressionNodes {
    private static final Evaluation CONSTANTS_ONLY = new Evaluation(Scope.EMPTY, Functions.in(Path.of("")));

    private final SourceFile source;
    private final @Nullable Evaluation evaluation;
    private final Evaluator evaluator;

    ExpressionNodes(SourceFile source, @Nullable Evaluation evaluation) {
        this.source = source;
        this.evaluation = evaluation;
        this.evaluator = new Evaluator((evaluation == null ? CONSTANTS_ONLY : evaluation).functions());
    }

    HclNode convert(Expression expression) {
        return switch (expression) {
            case TupleConstructor tuple ->
                new ListNode(tuple.items().stream().map(this::convert).toList(), false, tuple.range());
            case ObjectConstructor object
            when hasDistinctLiteralKeys(object) ->
                new ObjectValueNode(
                        object.entries().stream().map(this::convertEntry).toList(),
                        ObjectKind.VALUE,
                        List.of(),
                        object.range());
            case Literal.Decimal decimal -> new Scalar(decimal.value(), decimal.range());
            default ->
                evaluation == null && !isConstant(expression)
                        ? new Scalar(toTemplateString(expression), expression.range())
                        : toNode(evaluate(expression), expression.range());
        };
    }

    private Entry convertEntry(ObjectEntry entry) {
        String key = ((Literal.Text) entry.key()).value();
        return new Entry(key, entry.key().range(), convert(entry.value()));
    }

    /**
     * Returns whether all keys are distinct literals. Any other object is evaluated as a whole where possible, because
     * its keys may collide.
     */
    private boolean hasDistinctLiteralKeys(ObjectConstructor object) {
        List<ObjectEntry> entries = object.entries();
        return entries.stream().allMatch(entry -> entry.key() instanceof Literal.Text)
                && entries.stream()
                                .map(entry -> ((Literal.Text) entry.key()).value())
                                .distinct()
                                .count()
                        == entries.size();
    }

    private static boolean isConstant(Expression expression) {
        boolean computed = expression instanceof Variable || expression instanceof FunctionCall;
        return !computed && expression.children().stream().allMatch(ExpressionNodes::isConstant);
    }

    /**
     * Returns an expression as a template string. The literal text of a template is unescaped, except that
     * <code>$${</code> and <code>%%{</code> remain. Any other expression is wrapped in <code>${</code> and
     * <code>}</code>.
     */
    private String toTemplateString(Expression expression) {
        return switch (expression) {
            case Template template ->
                template.parts().stream()
                        .map(part -> part instanceof TemplatePart.Text text
                                ? text.value().replace("${", "$${").replace("%{", "%%{")
                                : sourceText(part.range()))
                        .collect(Collectors.joining());
            case TemplateWrap wrap -> toTemplateString(wrap.inner());
            default -> "${" + sourceText(expression.range()) + "}";
        };
    }

    private String sourceText(SourceRange range) {
        return source.text().substring(range.start().offset(), range.end().offset());
    }

    private Value evaluate(Expression expression) {
        try {
            return evaluator.evaluateOrThrow(expression, (evaluation == null ? CONSTANTS_ONLY : evaluation).scope());
        } catch (EvaluationFailure failure) {
            throw failure.diagnostics().stream()
                    .findFirst()
                    .map(first -> new HclReadException(
                            first.summary() + ": " + first.detail(),
                            first.subject().orElse(expression.range())))
                    .orElseGet(() -> new HclReadException("The expression has no value.", expression.range()));
        }
    }

    private HclNode toNode(Value value, SourceRange range) {
        return switch (value) {
            case Value.Text(String text) -> new Scalar(text, range);
            case Value.Numeric number -> new Scalar(number.number(), range);
            case Value.Bool(boolean bool) -> new Scalar(bool, range);
            case Value.Nothing _ -> new Scalar(null, range);
            case Value.Items(List<Value> items) ->
                new ListNode(
                        items.stream().map(element -> toNode(element, range)).toList(), false, range);
            case Value.Unique(var members) ->
                new ListNode(
                        members.stream()
                                .<HclNode>map(element -> new Scalar(element, range))
                                .toList(),
                        false,
                        range);
            case Value.Entries(var entries) ->
                new ObjectValueNode(
                        entries.entrySet().stream()
                                .map(element -> new Entry(element.getKey(), range, toNode(element.getValue(), range)))
                                .toList(),
                        ObjectKind.VALUE,
                        List.of(),
                        range);
            case Value.Secret secret
            when evaluation != null && evaluation.revealsSecrets() -> toNode(secret.inner(), range);
            case Value.Secret _ ->
                throw new HclReadException(
                        "The value is a secret. To read secrets in plain text, use Evaluation.revealingSecrets().",
                        range);
            case Value.Later _, Value.Masked _ ->
                throw new HclReadException("The value is unknown and cannot be read.", range);
        };
    }
}
