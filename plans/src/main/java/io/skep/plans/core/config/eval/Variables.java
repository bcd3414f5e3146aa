package io.skep.plans.core.config.eval;

import io.skep.plans.core.config.scope.AllowedNames;
import io.skep.plans.core.config.scope.ConstantFlag;
import io.skep.plans.core.config.scope.EvaluationState;
import io.skep.plans.core.config.scope.Lazy;
import io.skep.plans.core.config.scope.ModuleLocation;
import io.skep.plans.core.config.scope.ValueGroup;
import io.skep.plans.core.config.scope.VariableValue;
import io.skep.plans.core.config.types.TypeConstraint;
import io.skep.plans.core.config.types.TypeConstraintParser;
import io.skep.plans.core.config.types.TypeConversion;
import io.skep.plans.hcl.data.BareNumbers;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.eval.EvaluationFailure;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.Value.Source;
import io.skep.plans.text.value.Value.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The variables of a topology: their declarations together with the values given for them. */
public final class Variables {

    private static final Set<String> ATTRIBUTES = Set.of("type", "default", "description", "sensitive", "nullable");
    private static final Set<String> CHECKS = Set.of("condition", "error_message");

    private final Map<String, Block> declared;
    private final Map<String, VariableValue> settings;
    private final ModuleLocation place;
    private final EvaluationState evaluation;
    private final SortedMap<String, Lazy<Value>> values = new TreeMap<>();
    private final SortedMap<String, List<Diagnostic>> refusals = new TreeMap<>();

    /** Reported by {@link #check}, so that a partial reading, which stops at any diagnostic, does not get them. */
    private final List<Diagnostic> warnings = new ArrayList<>();

    public Variables(Map<String, Block> declared, Map<String, VariableValue> settings, ModuleLocation place, EvaluationState evaluation) {
        this.declared = declared;
        this.settings = settings;
        this.place = place;
        this.evaluation = evaluation;
        declared.forEach((name, block) -> values.put(
                name, new Lazy<>(place.full("var." + name), block.header(), evaluation, () -> value(name, block))));
    }

    public SortedMap<String, Lazy<Value>> values() {
        return values;
    }

    /** What was said of each value that a {@code validation} refused. */
    SortedMap<String, List<Diagnostic>> refusals() {
        return refusals;
    }

    /** What {@code var} stands for. */
    public ValueGroup root() {
        return new ValueGroup(
                "variable", "Declare it with variable \"NAME\" {}.", evaluation, values, Map.of(), _ -> Scope.EMPTY);
    }

    public boolean sensitive(String name) {
        Block block = declared.get(name);
        return block != null && flag(block, "sensitive", false);
    }

    /** Checks all declarations and values, also of variables nothing refers to. */
    void check(Scope scope) {
        declared.forEach((name, block) -> {
            AllowedNames.check(block, ATTRIBUTES, Set.of("validation"), evaluation);
            refuseWrittenSecret(name, block);
            Lazy<Value> value = values.get(name);
            if (value != null && value.find().isPresent()) {
                block.body().blocks("validation").forEach(rule -> validate(name, rule, scope));
            }
        });
        warnings.forEach(evaluation::report);
    }

    /** A plan keeps the topology's text, so a secret that stands in it would stand in every saved plan. */
    private void refuseWrittenSecret(String name, Block block) {
        block.body()
                .attribute("default")
                .filter(written -> flag(block, "sensitive", false) && !(written.expression() instanceof Literal.Null))
                .ifPresent(written -> evaluation.report(Diagnostic.error(
                                "Secret in the topology",
                                "The variable \"" + name + "\" is sensitive, so its value must not stand in a file"
                                        + " that is read, kept and planned with.",
                                written.nameRange())
                        .withHint("Take the default out and give the value with SKEP_VAR_" + name + ".")));
    }

    private Optional<Value> value(String name, Block block) {
        TypeConstraint type = block.body()
                .attribute("type")
                .map(attribute -> new TypeConstraintParser(evaluation).read(attribute.expression()))
                .orElse(TypeConstraint.Plain.ANY);
        boolean secret = flag(block, "sensitive", false);
        Optional<Value> given =
                Optional.ofNullable(settings.get(name)).map(setting -> given(name, setting, type, block, secret));
        if (given.isPresent() && given.get() instanceof Nothing && !flag(block, "nullable", true)) {
            given = Optional.empty();
        }
        Value value = given.orElseGet(() -> otherwise(name, block, type));
        if (secret && place.caller().isPresent() && (value instanceof Secret || OpaqueValues.isLater(value))) {
            return Optional.of(value); // computed again from where it was passed
        }
        Source source = new Source("var." + name, Entries.NONE);
        return Optional.of(secret ? new Secret(OpaqueValues.revealed(value), source) : value);
    }

    private Value given(String name, VariableValue setting, TypeConstraint type, Block block, boolean secret) {
        return switch (setting) {
            case VariableValue.Known(Value value) -> value;
            case VariableValue.Valued(Value value, SourceRange range) -> computed(name, value, type, secret, range);
            case VariableValue.Written(Expression expression) ->
                TypeConversion.convert(
                        evaluated(name, expression, secret),
                        type,
                        "var." + name,
                        secret ? block.header() : expression.range(),
                        secret);
            case VariableValue.Passed(Expression expression, Scope scope) ->
                TypeConversion.convert(
                        evaluation
                                .value(secret ? OutputBlocks.hidden(expression) : asTyped(expression, type), scope)
                                .orElseThrow(EvaluationFailure::reported),
                        type,
                        place.full("var." + name),
                        expression.range(),
                        secret);
            case VariableValue.Raw raw ->
                TypeConversion.convert(
                        raw(name, raw, type, block, secret), type, "var." + name, block.header(), secret);
        };
    }

    private static Value computed(String name, Value value, TypeConstraint type, boolean secret, SourceRange place) {
        if (OpaqueValues.hasSecret(value) && !secret) {
            throw failure(
                    "Sensitive value for variable",
                    "\"var." + name + "\" is not sensitive, and the value given to it is.",
                    place);
        }
        return TypeConversion.convert(OpaqueValues.revealed(value), type, "var." + name, place, secret);
    }

    /** Text is itself for a plain type; for a type with parts it is an expression. */
    private Value raw(String name, VariableValue.Raw raw, TypeConstraint type, Block block, boolean secret) {
        if (type instanceof TypeConstraint.Plain) {
            return new Text(raw.text());
        }
        Diagnostics problems = new Diagnostics();
        return HclSyntax.parseExpression(new SourceFile(raw.from(), raw.text()), problems)
                .filter(_ -> !problems.hasErrors())
                .map(expression -> evaluated(name, expression, secret))
                .orElseThrow(() -> failure(
                        "Invalid value for variable",
                        "\"var." + name + "\" must be " + type.text() + ", and what " + raw.from()
                                + " gives is no such expression" + (secret ? "." : ": " + first(problems)),
                        block.header()));
    }

    private static String first(Diagnostics problems) {
        return problems.list().isEmpty() ? "" : problems.list().getFirst().detail();
    }

    private Value otherwise(String name, Block block, TypeConstraint type) {
        AttributeSyntax attribute = block.body().attribute("default").orElseThrow(() -> missing(name, block));
        Expression expression = attribute.expression();
        return TypeConversion.convert(
                evaluated(name, asTyped(expression, type), false), type, "var." + name, expression.range(), false);
    }

    private EvaluationFailure missing(String name, Block block) {
        return place.caller()
                .map(caller -> failure(
                        "No value for variable",
                        caller.title() + " needs a value for its variable \"" + name + "\": write " + name
                                + " = ... in it.",
                        caller.header()))
                .orElseGet(() -> failure(
                        "No value for variable",
                        "The variable \"" + name + "\" has no default, and no value was given. Give it with -var "
                                + name + "=..., with SKEP_VAR_" + name + " or in skep.skepvars.",
                        block.header()));
    }

    /** Values of variables are written without references. What is wrong with a sensitive one would quote it. */
    private Value evaluated(String name, Expression expression, boolean secret) {
        if (!secret) {
            return evaluation.value(expression, Scope.EMPTY).orElseThrow(EvaluationFailure::reported);
        }
        return evaluation
                .quietValue(expression, Scope.EMPTY)
                .orElseThrow(() -> failure(
                        "Invalid value for variable",
                        "The value of \"var." + name
                                + "\" cannot be evaluated. Details are not shown, because the variable is"
                                + " sensitive. Put a string in double quotes, and write \"$${\" for a literal \"${\".",
                        expression.range()));
    }

    private Expression asTyped(Expression expression, TypeConstraint type) {
        return switch (type) {
            case TypeConstraint.Plain plain -> {
                if (plain == TypeConstraint.Plain.ANY) {
                    BareNumbers.warn(expression, warnings::add);
                }
                yield BareNumbers.asTyped(expression, _ -> plain == TypeConstraint.Plain.STRING);
            }
            case TypeConstraint.ListOf(TypeConstraint element) ->
                BareNumbers.inItems(expression, (_, item) -> asTyped(item, element));
            case TypeConstraint.SetOf(TypeConstraint element) ->
                BareNumbers.inItems(expression, (_, item) -> asTyped(item, element));
            case TypeConstraint.MapOf(TypeConstraint element) ->
                BareNumbers.inEntries(expression, (_, value) -> asTyped(value, element));
            case TypeConstraint.TupleOf(List<TypeConstraint> elements) ->
                BareNumbers.inItems(
                        expression,
                        (index, item) -> index < elements.size() ? asTyped(item, elements.get(index)) : item);
            case TypeConstraint.ObjectOf object ->
                BareNumbers.inEntries(
                        expression,
                        (key, value) -> Optional.ofNullable(object.members().get(key))
                                .map(member -> asTyped(value, member.type()))
                                .orElse(value));
        };
    }

    private void validate(String name, Block rule, Scope scope) {
        AllowedNames.check(rule, CHECKS, Set.of(), evaluation);
        Optional<AttributeSyntax> condition = rule.body().attribute("condition");
        Optional<AttributeSyntax> message = rule.body().attribute("error_message");
        if (condition.isEmpty() || message.isEmpty()) {
            evaluation.report(Diagnostic.error(
                    "Missing attribute", "A validation needs \"condition\" and \"error_message\".", rule.header()));
            return;
        }
        Expression test = condition.get().expression();
        Optional<Value> result = evaluation.value(test, scope).map(OpaqueValues::revealed);
        if (result.filter(OpaqueValues::isLater).isPresent()) {
            return; // an argument of a module that is known only after apply
        }
        Optional<Boolean> truth = result.flatMap(Conversions::toBool).map(Value.Bool::truth);
        if (result.isPresent() && truth.isEmpty()) {
            evaluation.report(
                    Diagnostic.error("Invalid condition", "A condition must be true or false.", test.range()));
        }
        if (truth.isPresent() && !truth.get()) {
            evaluation.value(message.get().expression(), scope).ifPresent(text -> refuse(name, text));
        }
    }

    private void refuse(String name, Value message) {
        String text = OpaqueValues.hasSecret(message)
                ? "Its error message is sensitive and not shown."
                : Conversions.toText(message).map(Text::text).orElse("");
        Block block = declared.get(name);
        if (block == null) {
            throw new IllegalArgumentException("no variable " + name);
        }
        Diagnostic refusal = Diagnostic.error(
                "Invalid value for variable", place.full("var." + name) + ": " + text, given(name, block));
        refusals.computeIfAbsent(name, _ -> new ArrayList<>()).add(refusal);
        evaluation.report(refusal);
    }

    /** Where the value was written; for a secret only where it was declared. */
    private SourceRange given(String name, Block block) {
        if (sensitive(name)) {
            return block.header();
        }
        return switch (settings.get(name)) {
            case VariableValue.Written(Expression expression) -> expression.range();
            case VariableValue.Passed(Expression expression, Scope _) -> expression.range();
            case VariableValue.Valued(Value _, SourceRange range) -> range;
            case null -> block.header();
            case VariableValue.Raw _, VariableValue.Known _ -> block.header();
        };
    }

    private boolean flag(Block block, String name, boolean otherwise) {
        return new ConstantFlag(name, otherwise).in(block, evaluation);
    }

    private static EvaluationFailure failure(String summary, String detail, SourceRange place) {
        return new EvaluationFailure(List.of(Diagnostic.error(summary, detail, place)));
    }
}
