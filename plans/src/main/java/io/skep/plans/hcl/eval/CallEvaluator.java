package io.skep.plans.hcl.eval;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.eval.StrictEvaluation.OperandDepth;
import io.skep.plans.hcl.syntax.Dialect;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.FunctionCall;
import io.skep.plans.text.Inspection;
import io.skep.plans.text.Wording;
import io.skep.plans.text.eval.Root;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.eval.function.Function;
import io.skep.plans.text.eval.function.Functions;
import io.skep.plans.text.eval.function.Outside;
import io.skep.plans.text.eval.function.ResultTypes;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.FutureSecrets;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Outline;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Bool;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/**
 * Evaluates function calls. Functions that need more than the values of their arguments, such as {@code try}, are
 * special forms.
 */
final class CallEvaluator {

    private static final String CORE_PREFIX = "core::";

    private static final String NONDETERMINISTIC =
            "It returns a different result on every call, so no two plans would be the same.";

    /** Terraform functions that skep deliberately does not support, each with a suggested alternative. */
    private static final Map<String, String> UNSUPPORTED_FUNCTIONS = Map.of(
            "timestamp", NONDETERMINISTIC + " Use plantimestamp(), whose result is stored in a saved plan.",
            "uuid", NONDETERMINISTIC + " Use uuidv5(\"dns\", name) to derive an ID from a name.",
            "bcrypt", NONDETERMINISTIC + " Pass the precomputed hash as a sensitive variable.",
            "rsadecrypt", "Pass the decrypted value as a sensitive variable.",
            "ephemeralasnull", "skep has no ephemeral values, because it never stores sensitive values.");

    private final Evaluator evaluator;
    private final StrictEvaluation strict;
    private final TemplateCalls templates;
    private final Map<String, BiFunction<FunctionCall, Scope, Value>> specialForms;

    /** Whether values are being recomputed from sources that were checked when they were created. */
    private final boolean reevaluating;

    /**
     * True while {@link #outlineOfTry} evaluates a fallback only to learn its type. {@code program} and {@code
     * environment} then return an unknown value and read nothing.
     */
    private boolean inFallback;

    CallEvaluator(Evaluator evaluator, StrictEvaluation strict, boolean reevaluating) {
        this.evaluator = evaluator;
        this.strict = strict;

        this.reevaluating = reevaluating;
        this.templates = new TemplateCalls(evaluator, strict);

        this.specialForms = Map.of(
                "environment", this::environment,
                "program", this::program,
                "try", this::evaluateTry,
                "can", this::evaluateCan,
                "sensitive", this::sensitive,
                "nonsensitive", this::nonsensitive,
                "issensitive", this::isSensitive,
                "templatefile", templates::templateFile,
                "templatestring", templates::templateString);
    }

    Value evaluate(FunctionCall call, Scope scope) {
        String name = unqualifiedName(call);
        BiFunction<FunctionCall, Scope, Value> specialForm = specialForms.get(name);
        return specialForm == null ? evaluateOrdinary(call, name, scope) : specialForm.apply(call, scope);
    }

    /** Returns the names of all callable functions. */
    SortedSet<String> names() {
        TreeSet<String> names = new TreeSet<>(evaluator.functions().names());
        names.addAll(specialForms.keySet());
        return names;
    }

    /** Returns the name of the called function without the prefix {@code core::} or that of its dialect. */
    static String unqualifiedName(FunctionCall call) {
        if (Dialect.of(call) == Dialect.TERRAFORM) {
            return call.name().substring(Dialect.PREFIX.length());
        }
        return call.name().startsWith(CORE_PREFIX) ? call.name().substring(CORE_PREFIX.length()) : call.name();
    }

    private Value evaluateOrdinary(FunctionCall call, String name, Scope scope) {
        // A saved expression holds the results of its file-reading calls, keyed by the text of each call. Use that
        // result instead of reading the file again.
        if (Functions.readsOutside(name)
                && scope.find(ExpressionPrinter.print(call)).orElse(null) instanceof Root.Plain(Value capturedResult)) {
            return capturedResult;
        }
        // Terraform's files must work unedited, so there timestamp() is allowed and means plantimestamp().
        String builtIn = name.equals("timestamp") && call.range().isInTerraformFile() ? "plantimestamp" : name;
        Function function = ProviderCalls.matches(call)
                ? ProviderCalls.function(evaluator.functions(), call, scope, templates.isRendering())
                : evaluator.functions().find(builtIn, Dialect.of(call)).orElseThrow(() -> unknownFunction(call));
        List<Value> arguments = evaluator.evaluateAll(call.arguments(), scope);
        if (ProviderCalls.matches(call) && Inspection.leavesUnknown()) {
            return strict.defer(call, scope, arguments);
        }
        boolean expands = call.expandFinal() && !arguments.isEmpty();
        if (expands) {
            Value last = arguments.getLast();
            if (OpaqueValues.isUnknown(last)) {
                return strict.defer(call, scope, arguments, ResultTypes.of(name));
            }
            arguments.removeLast();
            arguments.addAll(expandFinalArgument(last, call, scope));
        }
        return arguments.stream().anyMatch(OpaqueValues::containsUnknown)
                ? callWithUnknown(call, function, arguments, scope)
                : strict.apply(call, call.arguments(), scope, arguments, depthOf(function, arguments), function::call);
    }

    private static OperandDepth depthOf(Function function, List<Value> arguments) {
        return function.looksDeep(arguments) ? OperandDepth.DEEP : OperandDepth.SHALLOW;
    }

    /**
     * Calls a function whose arguments are partly unknown, and returns as much of the result as is already certain. It
     * uses the known parts of the arguments, and the {@link Outline} of each unknown part.
     */
    private Value callWithUnknown(FunctionCall call, Function function, List<Value> arguments, Scope scope) {
        String name = function.name();
        OperandDepth depth = depthOf(function, arguments);
        // Case 1: sensitive values hide the structure of the arguments. Reveal their known parts, and call the function
        // if it then needs no unknown element.
        if (evaluator.isReevaluating()
                && arguments.stream()
                        .flatMap(OpaqueValues::leaves)
                        .anyMatch(leaf -> leaf instanceof Secret || strict.hasSensitiveParts(leaf))
                && (depth == OperandDepth.DEEP || arguments.stream().anyMatch(strict::hasSensitiveParts))) {
            List<Value> opened = arguments.stream().map(this::revealKnown).toList();
            if (!function.looksDeep(opened)) {
                return strict.applyToParts(call, scope, arguments, opened, function::call);
            }
        }
        // Case 2: the function inspects only known arguments and merely passes the others on, so it can run now.
        List<Value> inspected = function.inspected(arguments);
        if (depth == OperandDepth.SHALLOW
                && inspected.size() < arguments.size()
                && inspected.stream().noneMatch(OpaqueValues::isUnknown)
                && arguments.stream().noneMatch(OpaqueValues::isSecret)) {
            Value result = strict.run(call, call.arguments(), scope, arguments, function::call);
            return strict.deferParts(call, scope, arguments, result);
        }

        // Case 3: the keys or the length of each unknown argument are certain, and the function needs no more. Call it
        // with collections of that shape.
        List<Value> shapes = IntStream.range(0, arguments.size())
                .mapToObj(index -> arguments.get(index) instanceof Value.Later later
                                && (later.outline().notNull() || !function.acceptsNull(index))
                        ? later.outline().shape().orElse(later)
                        : arguments.get(index))
                .toList();
        if (arguments.stream().anyMatch(OpaqueValues::isUnknown)
                && shapes.stream()
                        .noneMatch(shape -> OpaqueValues.isUnknown(shape) || OpaqueValues.containsSecret(shape))
                && !function.looksDeep(shapes)) {
            arguments.stream()
                    .filter(argument -> argument instanceof Value.Later later
                            && !later.outline().notNull())
                    .forEach(nullable -> strict.noteMayFail(call, nullable));
            Value result = strict.run(call, call.arguments(), scope, shapes, function::call);
            return evaluator.isReevaluating() && ResultTypes.dependsOnlyOnShape(name)
                    ? strict.deferParts(call, scope, arguments, result)
                    : strict.defer(call, scope, arguments, Outline.of(result));
        }
        // Otherwise, treat it as any other call, which is deferred if the function needs an unknown value.
        return strict.apply(
                call, call.arguments(), scope, arguments, depth, ResultTypes.of(name, arguments), function::call);
    }

    private List<Value> expandFinalArgument(Value last, FunctionCall call, Scope scope) {
        Expression argument = call.arguments().getLast();
        if (last instanceof Secret) {
            return Iteration.over(evaluator, last, argument, scope).stream()
                    .map(Iteration::value)
                    .toList();
        }
        return Conversions.toList(last)
                .orElseThrow(() -> EvaluationFailure.of(
                        "Invalid expanding argument",
                        "The argument before \"...\" must be a list or set, but it is "
                                + ValuePrinter.describeType(last) + ".",
                        argument,
                        scope));
    }

    private EvaluationFailure unknownFunction(FunctionCall call) {
        String name = unqualifiedName(call);
        String advice = UNSUPPORTED_FUNCTIONS.get(name);
        Diagnostic diagnostic = Diagnostic.error(
                "Call to unknown function",
                advice == null
                        ? "There is no function named \"" + name + "\"."
                        : "The function \"" + name + "\" is intentionally not supported. " + advice,
                call.nameRange());
        if (name.matches("env|get_?env")) {
            return new EvaluationFailure(
                    List.of(
                            diagnostic.withHint(
                                    "Declare `variable \"name\" {}`, write var.name, and set it in the environment as SKEP_VAR_name.")));
        }
        return new EvaluationFailure(List.of(advice != null ? diagnostic : diagnostic.suggesting(name, names())));
    }

    /** Rejects a call that has a different number of arguments or that expands its last argument. */
    static void requireArgumentCount(FunctionCall call, int expected) {
        if (call.arguments().size() != expected || call.expandFinal()) {
            throw EvaluationFailure.withoutValues(
                    "Wrong number of function arguments",
                    "The function \"" + unqualifiedName(call) + "\" takes "
                            + Wording.count(expected, "argument") + ", but the call has "
                            + call.arguments().size()
                            + (call.expandFinal() ? " and expands the last one with \"...\"." : "."),
                    call.range());
        }
    }

    /** Implements {@code try}, whose arguments are allowed to fail. */
    private Value evaluateTry(FunctionCall call, Scope scope) {
        List<EvaluationFailure> failures = new ArrayList<>();
        int last = call.arguments().size() - 1;
        for (int index = 0; index <= last; index++) {
            try {
                List<Value> parts = strict.evaluateWithDeferred(call.arguments().get(index), scope);
                Value value = parts.getFirst();
                boolean mayStillFail = index < last && parts.stream().anyMatch(OpaqueValues::containsUnknown);
                return mayStillFail
                        ? strict.defer(
                                call,
                                scope,
                                parts,
                                outlineOfTry(value, call.arguments().subList(index + 1, last + 1), scope))
                        : value;
            } catch (EvaluationFailure failure) {
                if (failure.diagnostics().isEmpty()) {
                    // The argument refers to something whose error is already reported. A fallback must not hide that.
                    throw failure;
                }
                failures.add(failure);
            }
        }
        if (failures.isEmpty()) {
            throw EvaluationFailure.withoutValues(
                    "Not enough function arguments",
                    "The function \"try\" requires at least one argument.",
                    call.range());
        }
        throw EvaluationFailure.combine(failures);
    }

    /**
     * Returns what is certain about the result of a deferred {@code try}, whichever argument it ends up returning. That
     * requires evaluating the fallbacks, so it is done only for a saved expression, whose references are all captured.
     * In the first evaluation, a fallback's references could have side effects on the topology.
     */
    private Outline outlineOfTry(Value value, List<Expression> fallbacks, Scope scope) {
        if (!reevaluating) {
            return Outline.NONE;
        }
        List<Value> results = new ArrayList<>(List.of(value));
        boolean outer = inFallback;
        inFallback = true;
        try {
            fallbacks.forEach(fallback -> results.add(evaluator.evaluateIfNeeded(fallback, scope)));
        } finally {
            inFallback = outer;
        }
        return Outline.ofAny(results);
    }

    private Value evaluateCan(FunctionCall call, Scope scope) {
        requireArgumentCount(call, 1);
        try {
            List<Value> parts = strict.evaluateWithDeferred(call.arguments().getFirst(), scope);
            return parts.stream().anyMatch(OpaqueValues::containsUnknown)
                    ? strict.defer(call, scope, parts, ResultTypes.of("can"))
                    : new Bool(true);
        } catch (EvaluationFailure _) {
            // can() returns false if its argument fails to evaluate.
            return new Bool(false);
        }
    }

    private Value environment(FunctionCall call, Scope scope) {
        requireArgumentCount(call, 1);
        return readExternal(call, scope, args -> outside().environment(args.getFirst()));
    }

    private Value program(FunctionCall call, Scope scope) {
        if (call.arguments().isEmpty() || call.expandFinal()) {
            throw EvaluationFailure.withoutValues(
                    "Wrong number of function arguments",
                    "The function \"program\" takes a program and its arguments, each as a separate function argument.",
                    call.range());
        }
        return readExternal(call, scope, outside()::program);
    }

    private Outside outside() {
        return evaluator.functions().outside();
    }

    /** Reads a secret from outside the topology, for {@code environment} and {@code program}. */
    private Value readExternal(
            FunctionCall call, Scope scope, java.util.function.Function<List<String>, String> reader) {
        if (inFallback) {
            return OpaqueValues.UNKNOWN;
        }
        List<Value> values = new ArrayList<>();
        List<String> args = new ArrayList<>();
        for (Expression argument : call.arguments()) {
            Value value = evaluator.evaluateOrThrow(argument, scope);
            if (OpaqueValues.containsSecret(value)) {
                throw EvaluationFailure.withoutValues(
                        "Sensitive argument not allowed",
                        "This argument must not be sensitive, because every user of a machine can see the arguments of its processes.",
                        argument.range());
            }
            values.add(value);
            Conversions.toText(value).ifPresent(text -> args.add(text.text()));
        }
        if (values.stream().anyMatch(OpaqueValues::containsUnknown)) {
            return strict.defer(call, scope, values);
        } else if (args.size() < values.size()) {
            throw EvaluationFailure.withoutValues(
                    "Invalid function argument",
                    "The function \"" + call.name() + "\" takes only strings, but an argument has another type.",
                    call.range());
        }
        // The language server runs no program, and may lack a variable that a real run has. There the result is
        // unknown, unless it is an environment variable that is set.
        boolean isAtHand =
                unqualifiedName(call).equals("environment") && outside().hasEnvironment(args.getFirst());
        if (!isAtHand && Inspection.leavesUnknown()) {
            return FutureSecrets.mark(OpaqueValues.UNKNOWN);
        }
        Value result = strict.apply(
                call,
                call.arguments(),
                scope,
                values,
                StrictEvaluation.OperandDepth.DEEP,
                _ -> Values.text(reader.apply(List.copyOf(args))));
        return strict.wrapSensitive(call, scope, result);
    }

    /**
     * Evaluates a call to {@code sensitive}.
     *
     * <p>Every plan stores the text of the topology and its non-sensitive variables. A value derived only from those
     * cannot be kept secret, so the call is rejected. In a Terraform file the call is accepted and only hides the
     * value, because the user cannot edit a published module.
     */
    private Value sensitive(FunctionCall call, Scope scope) {
        Value value = evaluateSoleArgument(call, scope);
        if (OpaqueValues.containsUnknown(value)) {
            return FutureSecrets.mark(strict.defer(call, scope, List.of(value), Outline.ofSensitive(value)));
        }
        if (value instanceof Secret) {
            return value;
        }
        Expression argument = call.arguments().getFirst();
        Set<Expression> visited = Collections.newSetFromMap(new IdentityHashMap<>());
        if (!reevaluating && !OpaqueValues.containsSecret(value) && isStoredInPlainText(argument, scope, visited)) {
            if (OpaqueValues.isEmpty(value)) {
                return value;
            } else if (call.range().isInTerraformFile()) {
                return strict.wrapSensitive(call, scope, value);
            }
            throw new EvaluationFailure(List.of(Diagnostic.error(
                            "Secret in the topology",
                            "This value comes from the topology's files or from a variable that is not sensitive."
                                    + " Plans store both in plain text, so the value would not stay secret.",
                            call.nameRange())
                    .withHint(
                            "Pass it as a variable with sensitive = true, or read it with sensitive(file(\"...\")).")));
        }
        return strict.wrapSensitive(call, scope, value);
    }

    private Value nonsensitive(FunctionCall call, Scope scope) {
        Value value = evaluateSoleArgument(call, scope);
        if (OpaqueValues.containsUnknown(value)) {
            return evaluator.isReevaluating()
                    ? strict.deferParts(call, scope, List.of(value), revealKnown(value))
                    : strict.defer(call, scope, List.of(value));
        }
        Value revealed = OpaqueValues.reveal(value);
        evaluator.sensitiveValues().disclosed().add(revealed);
        return revealed;
    }

    private Value revealKnown(Value value) {
        Value parts = Values.revealed(strict.partsOrWhole(value));
        return OpaqueValues.isUnknown(parts)
                ? Outline.of(parts).unknown()
                : OpaqueValues.mapElements(parts, this::revealKnown);
    }

    private Value isSensitive(FunctionCall call, Scope scope) {
        Value value = evaluateSoleArgument(call, scope);
        return OpaqueValues.isUnknown(value)
                ? strict.defer(call, scope, List.of(value))
                : new Bool(value instanceof Secret);
    }

    private Value evaluateSoleArgument(FunctionCall call, Scope scope) {
        requireArgumentCount(call, 1);
        return evaluator.evaluateOrThrow(call.arguments().getFirst(), scope);
    }

    /** Returns whether a plan stores all inputs of the expression in plain text. */
    private static boolean isStoredInPlainText(Expression expression, Scope scope, Set<Expression> visited) {
        if (!visited.add(expression)) {
            return true;
        }
        ReferenceFinder finder = ReferenceFinder.scan(expression);
        return finder.fileReadingCalls().isEmpty()
                && finder.references().stream().allMatch(reference -> isStoredInPlainText(reference, scope, visited));
    }

    private static boolean isStoredInPlainText(
            ReferenceFinder.Reference reference, Scope scope, Set<Expression> visited) {
        return switch (scope.find(reference.root()).orElse(null)) {
            case null -> true;
            case Root.Plain(Value value) -> !OpaqueValues.containsSecret(value) && !OpaqueValues.containsUnknown(value);
            case Root.Group group when reference.names().isEmpty() -> group.keptInClear();
            case Root.Group group ->
                group.definition(reference.names().getFirst())
                        .map(definition -> isStoredInPlainText(definition.expression(), definition.scope(), visited))
                        .orElse(group.keptInClear());
        };
    }
}
