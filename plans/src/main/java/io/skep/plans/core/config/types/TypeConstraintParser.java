package io.skep.plans.core.config.types;

import io.skep.plans.core.config.scope.EvaluationState;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.eval.EvaluationFailure;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.FunctionCall;
import io.skep.plans.hcl.syntax.Expression.ObjectConstructor;
import io.skep.plans.hcl.syntax.Expression.ObjectEntry;
import io.skep.plans.hcl.syntax.Expression.TupleConstructor;
import io.skep.plans.hcl.syntax.Expression.Variable;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Parses type constraints, such as {@code string} or {@code map(object({size = number, tags = optional(list(string),
 * [])}))}.
 */
public final class TypeConstraintParser {

    private static final List<String> KEYWORDS =
            List.of("string", "number", "bool", "any", "list", "set", "map", "object", "tuple", "optional");

    private final EvaluationState evaluation;

    public TypeConstraintParser(EvaluationState evaluation) {
        this.evaluation = evaluation;
    }

    /**
     * Parses a type expression. In YAML and JSON, the expression is written as a string.
     *
     * @throws EvaluationFailure if the expression is not a valid type
     */
    public TypeConstraint parse(Expression expression) {
        return switch (expression) {
            case Literal.Text text -> parse(parseString(text));
            case Variable variable -> parseKeyword(variable);
            case FunctionCall call -> parseConstructor(call);
            default -> throw invalidType("This is not a type. Use a type such as string or list(number).", expression);
        };
    }

    private static TypeConstraint parseKeyword(Variable variable) {
        String name = variable.name();
        return switch (name) {
            case "string" -> TypeConstraint.Plain.STRING;
            case "number" -> TypeConstraint.Plain.NUMBER;
            case "bool" -> TypeConstraint.Plain.BOOL;
            case "any" -> TypeConstraint.Plain.ANY;
            case String _
            when name.equals("list") && variable.range().isInTerraformFile() ->
                new TypeConstraint.ListOf(TypeConstraint.Plain.ANY);
            case String _
            when name.equals("map") && variable.range().isInTerraformFile() ->
                new TypeConstraint.MapOf(TypeConstraint.Plain.ANY);
            case "list", "set", "map" ->
                throw invalidType("Specify the element type, as in " + name + "(string).", variable);
            default -> throw unknownType(name, variable);
        };
    }

    private TypeConstraint parseConstructor(FunctionCall call) {
        if (!KEYWORDS.contains(call.name())) {
            throw unknownType(call.name(), call);
        }
        if (call.arguments().size() != 1 || call.name().equals("optional")) {
            throw invalidType(
                    "The type \"" + call.name() + "\" is not allowed here or has the wrong number of arguments.", call);
        }
        Expression argument = call.arguments().getFirst();
        if (call.name().equals("tuple") && argument instanceof TupleConstructor tuple) {
            return new TypeConstraint.TupleOf(
                    tuple.items().stream().map(this::parse).toList());
        }
        if (call.name().equals("object") && argument instanceof ObjectConstructor object) {
            return parseObject(object);
        }
        return switch (call.name()) {
            case "list" -> new TypeConstraint.ListOf(parse(argument));
            case "set" -> new TypeConstraint.SetOf(parse(argument));
            case "map" -> new TypeConstraint.MapOf(parse(argument));
            default -> throw invalidType("The type \"" + call.name() + "\" does not accept this argument.", call);
        };
    }

    private TypeConstraint parseObject(ObjectConstructor object) {
        TreeMap<String, TypeConstraint.Member> members = new TreeMap<>();
        for (ObjectEntry entry : object.entries()) {
            if (!(entry.key() instanceof Literal.Text name)) {
                throw invalidType("The attribute names of an object type must be literal names.", entry.key());
            }
            members.put(name.value(), parseMember(entry.value()));
        }
        return new TypeConstraint.ObjectOf(members);
    }

    private TypeConstraint.Member parseMember(Expression expression) {
        if (!(expression instanceof FunctionCall call && call.name().equals("optional"))) {
            // A Java null as the default makes the attribute required. An optional one defaults to Value.NOTHING.
            return new TypeConstraint.Member(parse(expression), null);
        }
        if (call.arguments().isEmpty() || call.arguments().size() > 2) {
            throw invalidType("\"optional\" takes a type and, optionally, a default value.", call);
        }
        TypeConstraint type = parse(call.arguments().getFirst());
        if (call.arguments().size() == 1) {
            return new TypeConstraint.Member(type, Value.NOTHING);
        }
        Expression defaultExpression = call.arguments().getLast();
        Value value =
                evaluation.evaluate(defaultExpression, Scope.EMPTY).orElseThrow(EvaluationFailure::alreadyReported);
        return new TypeConstraint.Member(
                type,
                TypeConversion.convert(value, type, "the default", defaultExpression.range(), /* sensitive= */ false));
    }

    private static Expression parseString(Literal.Text text) {
        return Optional.of(HclSyntax.parseIfString(text))
                .filter(expression -> !(expression instanceof Literal))
                .orElseThrow(() -> invalidType("\"" + text.value() + "\" is not a type.", text));
    }

    private static EvaluationFailure unknownType(String name, Expression expression) {
        Diagnostic diagnostic =
                Diagnostic.error("Invalid type", "There is no type \"" + name + "\".", expression.range());
        return new EvaluationFailure(List.of(diagnostic
                .withHint("The types are string, number, bool, any, list(...), set(...), map(...) and object({...}).")
                .suggesting(name, KEYWORDS)));
    }

    private static EvaluationFailure invalidType(String detail, Expression expression) {
        return new EvaluationFailure(List.of(Diagnostic.error("Invalid type", detail, expression.range())));
    }
}
