package io.skep.plans.core.config.eval.expression;

import io.skep.plans.core.config.scope.EvaluationState;
import io.skep.plans.core.config.types.TypeConstraintParser;
import io.skep.plans.core.config.types.TypeConversion;
import io.skep.plans.core.model.secret.SourceReader;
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
import io.skep.plans.text.value.FutureSecrets;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Outline;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Later;
import io.skep.plans.text.value.Value.Masked;
import io.skep.plans.text.value.Value.Origin;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.Value.Source;
import io.skep.plans.text.value.Values;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Re-evaluates values from their source expressions, with planned outputs while planning and with real ones during apply. It handles two kinds of value: unknown values, which
 * depend on resource outputs, and sensitive values, for which a plan or state file stores only the expression. It has
 * no side effects other than those of the functions that the expressions call. Every failure is thrown as a {@link
 * UserError}.
 */
public final class ExpressionResolver {

    private static final String VARIABLE_PREFIX = "var.";
    private static final String INSTANCE_REGEX = "[\\w~-]+(?:\\[(?:\"(?:[^\"\\\\]|\\\\.)*\"|\\d+)])?";
    private static final Pattern OUTPUT_REFERENCE = Pattern.compile(
            "((?:module\\." + INSTANCE_REGEX + "\\.)*(?:data\\.)?[\\w-]+\\." + INSTANCE_REGEX + ")\\.([\\w-]+)");

    /** Provides the outputs of the resources that exist so far. */
    @FunctionalInterface
    public interface ResourceOutputs {
        /** Returns the value of an output, or empty if the resource or the output does not exist. */
        Optional<Value> output(Address resource, String name);
    }

    private final ResourceOutputs outputs;
    private final Map<String, Value> variables;
    private final Functions functions;
    private final List<SourceReader> readers;
    private final Map<String, Optional<Expression>> parsed;

    /**
     * Creates a resolver.
     *
     * @param variables the plaintext values of the sensitive variables by name
     * @param functions the functions, bound to the topology's directory
     */
    public ExpressionResolver(ResourceOutputs outputs, Map<String, Value> variables, Functions functions) {
        this(outputs, variables, functions, List.of());
    }

    /** Creates a resolver that also knows the sources of these readers. */
    public ExpressionResolver(
            ResourceOutputs outputs, Map<String, Value> variables, Functions functions, List<SourceReader> readers) {
        this.readers = readers;
        this.parsed = new ConcurrentHashMap<>();
        this.outputs = outputs;
        this.variables = Map.copyOf(variables);
        this.functions = functions;
    }

    /**
     * Evaluates a source expression as far as the outputs allow: only the parts that need a missing or unknown output stay unknown.
     * Returns empty for a reference to an output that is missing.
     */
    public Optional<Value> resolve(Source source, Function<Origin, Optional<Value>> outputLookup) {
        Run run = new Run(outputLookup);
        if (isVariable(source)) {
            return Optional.of(run.secret(source));
        } else if (source.captured().entries().isEmpty()) {
            Matcher reference = OUTPUT_REFERENCE.matcher(source.expression());
            if (reference.matches()) {
                return run.output(new Origin(reference.group(1), reference.group(2)));
            }
        }
        return Optional.of(run.evaluate(source));
    }

    /** Returns the value with all unknown parts resolved. Sensitive values stay sensitive. */
    public Value resolve(Value value) {
        Value resolved =
                new Run(origin -> outputs.output(Address.parse(origin.resource()), origin.output())).resolve(value);
        OpaqueValues.origins(List.of(resolved)).stream().findFirst().ifPresent(origin -> {
            throw new UserError("The output \"" + origin.output() + "\" of " + origin.resource()
                    + " is required but not known. Run `skep plan` again.");
        });
        return resolved;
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

    /** One resolution. Expressions share the values of locals and variables, so it computes each of those once. */
    private final class Run {
        private final Function<Origin, Optional<Value>> lookup;
        private final Evaluator evaluator = Evaluator.forReevaluation(functions);
        private final IdentityHashMap<Value, Value> resolved = new IdentityHashMap<>();

        Run(Function<Origin, Optional<Value>> lookup) {
            this.lookup = lookup;
        }

        Value resolve(Value value) {
            Value result = resolved.get(value);
            if (result == null) {
                result = switch (value) {
                    case Later later when !later.source().captured().entries().isEmpty() -> evaluate(later.source());
                    case Later later ->
                        later.origins().stream()
                                .findFirst()
                                .flatMap(this::output)
                                .orElseGet(() -> later.with(later.outline().asPlanned()));
                    case Masked masked -> secret(masked.source());
                    default -> OpaqueValues.mapElements(value, this::resolve);
                };
                resolved.put(value, result);
            }
            return result;
        }

        Optional<Value> output(Origin origin) {
            return lookup.apply(origin)
                    .map(found -> OpaqueValues.withPartsOf(() -> Later.of(origin, Outline.NONE), resolve(found)));
        }

        Value secret(Source source) {
            if (isVariable(source)) {
                return new Secret(requireVariable(source.expression().substring(VARIABLE_PREFIX.length())), source);
            }
            Value value = evaluate(source);
            return value instanceof Secret || OpaqueValues.containsUnknown(value)
                    ? value
                    : new Secret(OpaqueValues.reveal(value), source);
        }

        Value evaluate(Source source) {
            Diagnostics diagnostics = new Diagnostics();
            Entries captured = (Entries) resolve(source.captured());
            for (SourceReader reader : readers) {
                if (reader.expression().equals(source.expression())) {
                    Source resolvedSource = new Source(source.expression(), captured);
                    return OpaqueValues.containsUnknown(captured)
                            ? new Later(resolvedSource, OpaqueValues.origins(List.of(captured)))
                            : new Secret(
                                    Values.text(reader.read((Entries) OpaqueValues.reveal(captured))), resolvedSource);
                }
            }
            return parse(source.expression(), diagnostics)
                    .flatMap(expression -> switch (source.expression()) {
                        case AttributeConversion.CONVERSION ->
                            AttributeConversion.repeat(captured, expression.range())
                                    .map(value -> new Secret(value, source));
                        case AttributeConversion.LATE_CONVERSION ->
                            AttributeConversion.finish(captured, expression.range(), diagnostics);
                        case TypeConversion.CONVERSION ->
                            convert((Entries) OpaqueValues.reveal(captured), true, diagnostics)
                                    .map(value -> new Secret(value, source));
                        case FutureSecrets.MARKED -> Optional.of(FutureSecrets.mark(captured.get("value")));
                        case TypeConversion.LATE_CONVERSION -> convert(captured, false, diagnostics);
                        default -> evaluator.evaluate(expression, Scope.ofValues(captured.entries()), diagnostics);
                    })
                    .orElseThrow(() -> new UserError("\"" + written(source) + "\" cannot be evaluated: "
                            + diagnostics.list().stream()
                                    .map(problem -> problem.summary() + "; " + problem.detail())
                                    .collect(Collectors.joining(" "))));
        }

        private Optional<Value> convert(Entries captured, boolean sensitive, Diagnostics diagnostics) {
            TypeConstraintParser parser = new TypeConstraintParser(new EvaluationState(evaluator, diagnostics));
            try {
                return parse(Values.textOf(captured, "type").orElseThrow(), diagnostics)
                        .map(type -> TypeConversion.repeat(captured, parser.parse(type), type.range(), sensitive));
            } catch (EvaluationFailure failure) {
                failure.diagnostics().forEach(diagnostics::add);
                return Optional.empty();
            }
        }
    }

    private Optional<Expression> parse(String text, Diagnostics diagnostics) {
        return parsed.computeIfAbsent(
                text, _ -> HclSyntax.parseExpression(new SourceFile("(saved expression)", text), diagnostics));
    }

    /** Returns the expression as the user wrote it. */
    private static String written(Source source) {
        return source.expression().startsWith("skep::") && source.captured().get("value") instanceof Later inner
                ? written(inner.source())
                : source.expression();
    }
}
