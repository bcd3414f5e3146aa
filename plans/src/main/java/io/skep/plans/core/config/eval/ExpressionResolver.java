package io.skep.plans.core.config.eval;

import io.skep.plans.core.config.scope.EvaluationState;
import io.skep.plans.core.config.types.TypeConstraintParser;
import io.skep.plans.core.config.types.TypeConversion;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.eval.EvaluationFailure;
import io.skep.plans.hcl.eval.Evaluator;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.resource.Address;
import io.skep.plans.schema.AttributeConversion;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.eval.function.Functions;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Later;
import io.skep.plans.text.value.Value.Masked;
import io.skep.plans.text.value.Value.Origin;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.Value.Source;
import io.skep.plans.text.value.Values;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Re-evaluates values from their source expressions during apply. It handles two kinds of value: unknown values, which
 * depend on resource outputs, and sensitive values, for which a plan or state file stores only the expression. It has
 * no side effects other than those of the functions that the expressions call. Every failure is thrown as a {@link
 * UserError}.
 */
public final class ExpressionResolver {

    private static final String VARIABLE_PREFIX = "var.";
    private static final String INSTANCE_REGEX = "[\\w-]+(?:\\[(?:\"(?:[^\"\\\\]|\\\\.)*\"|\\d+)])?";
    private static final Pattern OUTPUT_REFERENCE = Pattern.compile(
            "((?:module\\." + INSTANCE_REGEX + "\\.)*(?:data\\.)?[\\w-]+\\." + INSTANCE_REGEX + ")\\.([\\w-]+)");

    private static final class MissingOutputException extends UserError {
        private static final long serialVersionUID = 1L;

        MissingOutputException(String message) {
            super(message);
        }
    }

    /** Provides the outputs of the resources that exist so far. */
    @FunctionalInterface
    public interface ResourceOutputs {
        /** Returns the value of an output, or empty if the resource or the output does not exist. */
        Optional<Value> output(Address resource, String name);
    }

    private final ResourceOutputs outputs;
    private final Map<String, Value> variables;
    private final Functions functions;

    /**
     * Creates a resolver.
     *
     * @param variables the plaintext values of the sensitive variables by name
     * @param functions the functions, bound to the topology's directory
     */
    public ExpressionResolver(ResourceOutputs outputs, Map<String, Value> variables, Functions functions) {
        this.outputs = outputs;
        this.variables = Map.copyOf(variables);
        this.functions = functions;
    }

    /**
     * Evaluates a source expression, looking up outputs by their origin. Returns empty if a required output does not
     * exist yet. The plan executor calls this method.
     */
    public Optional<Value> resolve(Source source, Function<Origin, Optional<Value>> outputLookup) {
        ExpressionResolver resolver = new ExpressionResolver(
                (resource, name) -> outputLookup.apply(new Origin(resource.toString(), name)), variables, functions);
        try {
            Matcher reference = OUTPUT_REFERENCE.matcher(source.expression());
            if (isVariable(source) || !source.captured().entries().isEmpty() || !reference.matches()) {
                return known(isVariable(source) ? resolver.resolveSecret(source) : resolver.evaluate(source));
            }
            return known(resolver.resolve(resolver.output(new Origin(reference.group(1), reference.group(2)))));
        } catch (MissingOutputException _) {
            // This is not an error: the caller retries after more steps have finished.
            return Optional.empty();
        }
    }

    /** A planned output may be unknown, or a collection with unknown parts. */
    private static Optional<Value> known(Value value) {
        return Optional.of(value)
                .filter(found ->
                        found instanceof Items || found instanceof Entries || !OpaqueValues.containsUnknown(found));
    }

    /** Returns the value with all unknown parts resolved. Sensitive values stay sensitive. */
    public Value resolve(Value value) {
        return switch (value) {
            case Later _ when value.equals(OpaqueValues.UNKNOWN) -> value;
            case Later(Source source, var origins) ->
                source.captured().entries().isEmpty() && origins.size() == 1
                        ? resolve(output(origins.first()))
                        : evaluate(source);
            case Masked masked -> resolveSecret(masked.source());
            case Secret secret -> secret;
            case Items(var items) -> new Items(items.stream().map(this::resolve).toList());
            case Entries entries -> resolve(entries);
            case Value.Text _, Value.Numeric _, Value.Bool _, Value.Nothing _, Value.Unique _ -> value;
        };
    }

    /** Returns the entries with all unknown parts resolved. */
    public Entries resolve(Entries entries) {
        TreeMap<String, Value> resolved = new TreeMap<>();
        entries.entries().forEach((key, entryValue) -> resolved.put(key, resolve(entryValue)));
        return new Entries(resolved);
    }

    private Value output(Origin origin) {
        return outputs.output(Address.parse(origin.resource()), origin.output())
                .orElseThrow(() -> new MissingOutputException("The output \"" + origin.output() + "\" of "
                        + origin.resource() + " is required but not known. Run `skep plan` again."));
    }

    private Value resolveSecret(Source source) {
        if (isVariable(source)) {
            return new Secret(requireVariable(source.expression().substring(VARIABLE_PREFIX.length())), source);
        }
        Value value = evaluate(source);
        return value instanceof Secret ? value : new Secret(OpaqueValues.reveal(value), source);
    }

    private static boolean isVariable(Source source) {
        return source.captured().entries().isEmpty() && source.expression().startsWith(VARIABLE_PREFIX);
    }

    private Value requireVariable(String name) {
        Value value = variables.get(name);
        if (value == null) {
            throw new UserError(
                    "The sensitive variable \"" + name + "\" is required, and skep does not store its value."
                            + " Set it again with -var " + name + "=... or SKEP_VAR_" + name + ".");
        }
        return value;
    }

    private Value evaluate(Source source) {
        Diagnostics diagnostics = new Diagnostics();
        SourceFile sourceFile = new SourceFile("(saved expression)", source.expression());
        Optional<Expression> expression = HclSyntax.parseExpression(sourceFile, diagnostics);
        Entries captured = resolve(source.captured());
        Evaluator evaluator = Evaluator.forReevaluation(functions);
        return expression
                .flatMap(parsed -> switch (source.expression()) {
                    case AttributeConversion.CONVERSION ->
                        AttributeConversion.repeat(captured, parsed.range()).map(value -> new Secret(value, source));
                    // A conversion may reorder a list, so it waits for all elements.
                    case AttributeConversion.LATE_CONVERSION ->
                        OpaqueValues.containsUnknown(captured)
                                ? Optional.of(OpaqueValues.UNKNOWN)
                                : AttributeConversion.finish(captured, parsed.range(), diagnostics);
                    case TypeConversion.CONVERSION ->
                        convertVariable(captured, evaluator, diagnostics).map(value -> new Secret(value, source));
                    default -> evaluator.evaluate(parsed, Scope.ofValues(captured.entries()), diagnostics);
                })
                .orElseThrow(() -> new UserError("\"" + written(source) + "\" cannot be evaluated: "
                        + diagnostics.list().stream()
                                .map(problem -> problem.summary() + "; " + problem.detail())
                                .collect(Collectors.joining(" "))));
    }

    /** Returns the expression as the user wrote it. */
    private static String written(Source source) {
        return source.expression().equals(AttributeConversion.LATE_CONVERSION)
                        && source.captured().get("value") instanceof Later inner
                ? inner.source().expression()
                : source.expression();
    }

    private static Optional<Value> convertVariable(Entries captured, Evaluator evaluator, Diagnostics diagnostics) {
        SourceFile declaration =
                new SourceFile("(saved type)", Values.textOf(captured, "type").orElseThrow());
        TypeConstraintParser parser = new TypeConstraintParser(new EvaluationState(evaluator, diagnostics));
        try {
            return HclSyntax.parseExpression(declaration, diagnostics)
                    .map(type -> TypeConversion.convert(
                            OpaqueValues.reveal(captured.get("value")),
                            parser.parse(type),
                            "value",
                            type.range(),
                            true));
        } catch (EvaluationFailure failure) {
            failure.diagnostics().forEach(diagnostics::add);
            return Optional.empty();
        }
    }
}
