package io.skep.plans.hcl.eval;

import io.skep.plans.hcl.diagnostic.DiagnosticValue;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.Binary;
import io.skep.plans.hcl.syntax.Expression.Conditional;
import io.skep.plans.hcl.syntax.Expression.ForObject;
import io.skep.plans.hcl.syntax.Expression.ForTuple;
import io.skep.plans.hcl.syntax.Expression.FunctionCall;
import io.skep.plans.hcl.syntax.Expression.GetAttribute;
import io.skep.plans.hcl.syntax.Expression.GetIndex;
import io.skep.plans.hcl.syntax.Expression.ObjectConstructor;
import io.skep.plans.hcl.syntax.Expression.Parentheses;
import io.skep.plans.hcl.syntax.Expression.Splat;
import io.skep.plans.hcl.syntax.Expression.SplatItem;
import io.skep.plans.hcl.syntax.Expression.Template;
import io.skep.plans.hcl.syntax.Expression.TemplateWrap;
import io.skep.plans.hcl.syntax.Expression.TupleConstructor;
import io.skep.plans.hcl.syntax.Expression.Unary;
import io.skep.plans.hcl.syntax.Expression.Variable;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.eval.function.Functions;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Parts;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Bool;
import io.skep.plans.text.value.Value.Numeric;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/**
 * Evaluates expressions. Not thread-safe. Lazily computed scope members use the same evaluator, so the depth limit
 * covers all evaluations in progress.
 *
 * <p>A result that depends on an unknown value is a {@link Value.Later}, and one that depends on a sensitive value is a
 * {@link Value.Secret}. Elements of lists and objects are tracked individually. See {@link StrictEvaluation}.
 */
public final class Evaluator {

    private static final int MAX_DEPTH = 600;

    private final Functions functions;
    private final EvaluationBudget budget = new EvaluationBudget();
    private final StrictEvaluation strict = new StrictEvaluation(this);
    private final OperatorEvaluator operators = new OperatorEvaluator(this, strict);
    private final AccessEvaluator access = new AccessEvaluator(this, strict);
    private final TemplateEvaluator templates = new TemplateEvaluator(this, strict);
    private final CollectionEvaluator collections = new CollectionEvaluator(this, strict);
    private final SensitiveValues sensitiveValues = new SensitiveValues();
    private final CallEvaluator calls;
    private final boolean reevaluating;
    private int depth;

    public Evaluator(Functions functions) {
        this(functions, false);
    }

    private Evaluator(Functions functions, boolean reevaluating) {
        this.functions = functions;
        this.reevaluating = reevaluating;
        this.calls = new CallEvaluator(this, strict, reevaluating);
    }

    /**
     * Creates an evaluator that recomputes values from their sources. It skips the checks that were made when the
     * values were first computed.
     */
    public static Evaluator forReevaluation(Functions functions) {
        return new Evaluator(functions, true);
    }

    /** Returns the names of all functions. */
    public SortedSet<String> functionNames() {
        return calls.names();
    }

    /** Evaluates an expression. On failure, adds the errors to the diagnostics and returns empty. */
    public Optional<Value> evaluate(Expression expression, Scope scope, Diagnostics diagnostics) {
        try {
            return Optional.of(evaluateOrThrow(expression, scope));
        } catch (EvaluationFailure failure) {
            failure.diagnostics().forEach(diagnostics::add);
            return Optional.empty();
        }
    }

    /**
     * Evaluates an expression.
     *
     * @throws EvaluationFailure if the expression cannot be evaluated
     */
    public Value evaluateOrThrow(Expression expression, Scope scope) {
        if (depth >= MAX_DEPTH) {
            throw EvaluationFailure.withoutValues(
                    "Expression too deep",
                    "An expression and the values it refers to can be nested at most " + MAX_DEPTH + " levels deep.",
                    expression.range());
        }
        if (depth == 0) {
            budget.reset();
        }
        budget.chargeStep(expression.range());
        depth++;
        try {
            return switch (expression) {
                case Literal literal -> evaluateLiteral(literal);
                case Variable variable -> access.evaluateName(variable.name(), variable.range(), scope);
                case SplatItem item -> access.evaluateName(ExpressionPrinter.SPLAT_ITEM, item.range(), scope);
                case GetAttribute get -> access.evaluateAttribute(get, scope);
                case GetIndex get -> access.evaluateIndex(get, scope);
                case Splat splat -> collections.evaluateSplat(splat, scope);
                case Template template -> templates.evaluate(template, scope);
                case TemplateWrap wrap -> evaluateOrThrow(wrap.inner(), scope);
                case FunctionCall call -> calls.evaluate(call, scope);
                case Unary unary -> operators.evaluateUnary(unary, scope);
                case Binary binary -> operators.evaluateBinary(binary, scope);
                case Conditional conditional -> operators.evaluateConditional(conditional, scope);
                case TupleConstructor tuple -> collections.evaluateTuple(tuple, scope);
                case ObjectConstructor object -> collections.evaluateObject(object, scope);
                case ForTuple loop -> collections.evaluateForTuple(loop, scope);
                case ForObject loop -> collections.evaluateForObject(loop, scope);
                case Parentheses parentheses -> evaluateOrThrow(parentheses.inner(), scope);
            };
        } finally {
            depth--;
        }
    }

    /** Returns the values of the first few references in an expression for display, with sensitive values redacted. */
    public static List<DiagnosticValue> referencedValues(Expression expression, Scope scope) {
        return EvaluationFailure.referencedValues(expression, scope);
    }

    /** Returns the sensitive values of all evaluations so far. */
    public SensitiveValues sensitiveValues() {
        return sensitiveValues;
    }

    boolean isReevaluating() {
        return reevaluating;
    }

    /** Returns the value of a part that an unknown condition may never select, or an unknown one if it has none. */
    Value evaluateIfNeeded(Expression expression, Scope scope) {
        try {
            return evaluateOrThrow(expression, scope);
        } catch (EvaluationFailure _) {
            return OpaqueValues.UNKNOWN; // It fails again if it is selected.
        }
    }

    EvaluationBudget budget() {
        return budget;
    }

    Functions functions() {
        return functions;
    }

    private static Value evaluateLiteral(Literal literal) {
        return switch (literal) {
            case Literal.Text text -> new Text(Values.normalize(text.value()));
            case Literal.Decimal decimal -> evaluateNumber(decimal);
            case Literal.Bool bool -> new Bool(bool.value());
            case Literal.Null _ -> Value.NOTHING;
        };
    }

    private static Value evaluateNumber(Literal.Decimal decimal) {
        Numeric number =
                decimal.hasRadixPrefix() ? new Numeric(decimal.value()) : Numeric.spelled(decimal.sourceText());
        if (!Conversions.isWithinLimit(number)) {
            throw EvaluationFailure.withoutValues(
                    "Number too large",
                    "A number can have at most " + Conversions.MAX_DIGITS + " digits.",
                    decimal.range());
        }
        return number;
    }

    /** Evaluates the expressions into a mutable list. If several fail, the failure has the errors of all. */
    List<Value> evaluateAll(List<Expression> expressions, Scope scope) {
        List<Value> values = new ArrayList<>();
        List<EvaluationFailure> failures = new ArrayList<>();
        for (Expression expression : expressions) {
            try {
                values.add(evaluateOrThrow(expression, scope));
            } catch (EvaluationFailure failure) {
                failures.add(failure);
            }
        }
        if (!failures.isEmpty()) {
            throw EvaluationFailure.combine(failures);
        }
        return values;
    }

    /**
     * Limits the cost of evaluating one expression, including the cost of any referenced value that is evaluated for the
     * first time. The cost counts evaluation steps and the size of the values created. This bounds time and memory for any
     * input without using a clock.
     */
    static final class EvaluationBudget {

        /** The maximum cost of one expression, which corresponds to a few seconds of work. */
        private static final long MAX_STEPS = 10_000_000;

        /** The maximum number of elements in a list or object, including nested elements. */
        private static final int MAX_NESTED_ELEMENTS = 1_000_000;

        /** Well below the depth to which a state can be written. */
        private static final int MAX_VALUE_DEPTH = 200;

        private static final int CHARS_PER_STEP = 8;

        private long remainingSteps = MAX_STEPS;

        void reset() {
            remainingSteps = MAX_STEPS;
        }

        /** Charges one evaluation step. */
        void chargeStep(SourceRange range) {
            charge(1, range);
        }

        /** Charges for a newly created value in proportion to its size. */
        void chargeValue(Value value, SourceRange range) {
            switch (value) {
                case Value.Text(String text) -> charge(text.length() / CHARS_PER_STEP, range);
                case Value.Items _, Value.Entries _ -> {
                    int count = countElements(value, MAX_NESTED_ELEMENTS, MAX_VALUE_DEPTH, range);
                    if (count > MAX_NESTED_ELEMENTS) {
                        throw EvaluationFailure.withoutValues(
                                "Collection too large",
                                "A list or object can have at most " + MAX_NESTED_ELEMENTS
                                        + " elements, including nested elements.",
                                range);
                    }
                    charge(count, range);
                }
                case Value.Unique(var members) -> charge(members.size(), range);
                case Value.Secret secret -> chargeValue(secret.inner(), range);
                case Value.Numeric _, Value.Bool _, Value.Nothing _, Value.Later _, Value.Masked _ -> {}
            }
        }

        private void charge(long steps, SourceRange range) {
            remainingSteps -= steps;
            if (remainingSteps < 0) {
                throw EvaluationFailure.withoutValues(
                        "Expression too costly",
                        "Evaluating this expression and the values it refers to takes more than " + MAX_STEPS
                                + " steps.",
                        range);
            }
        }

        /** Counts a value and its nested elements, stopping once the count exceeds the limit. */
        private static int countElements(Value value, int limit, int depthLeft, SourceRange range) {
            if (depthLeft < 0) {
                throw EvaluationFailure.withoutValues(
                        "Value nested too deeply",
                        "Lists and objects can be nested at most " + MAX_VALUE_DEPTH + " levels deep.",
                        range);
            }
            int count = 1;
            Iterable<Value> children = value instanceof Value.Secret secret ? List.of(secret.inner()) : Parts.of(value);
            for (Value child : children) {
                count += countElements(child, limit - count, depthLeft - 1, range);
                if (count > limit) {
                    break;
                }
            }
            return count;
        }
    }
}
