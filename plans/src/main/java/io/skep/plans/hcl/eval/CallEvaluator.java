package io.skep.plans.hcl.eval;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.eval.StrictEvaluation.OperandDepth;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.FunctionCall;
import io.skep.plans.text.Wording;
import io.skep.plans.text.eval.Root;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.eval.function.Function;
import io.skep.plans.text.eval.function.Functions;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.NameSuggester;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.ValuePrinter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiFunction;

/**
 * Evaluates function calls. Functions that need more than the values of their arguments, such as {@code try}, are
 * delegated to dedicated classes.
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
    private final Map<String, BiFunction<FunctionCall, Scope, Value>> specialForms;

    CallEvaluator(Evaluator evaluator, StrictEvaluation strict, boolean reevaluating) {
        this.evaluator = evaluator;
        this.strict = strict;
        TryAndCan tryAndCan = new TryAndCan(evaluator, strict);
        SensitiveCalls sensitiveCalls = new SensitiveCalls(evaluator, strict, reevaluating);
        TemplateCalls templates = new TemplateCalls(evaluator, strict);
        ExternalCalls externalCalls = new ExternalCalls(evaluator, strict);
        this.specialForms = Map.of(
                "environment", externalCalls::environment,
                "program", externalCalls::program,
                "try", tryAndCan::evaluateTry,
                "can", tryAndCan::evaluateCan,
                "sensitive", sensitiveCalls::sensitive,
                "nonsensitive", sensitiveCalls::nonsensitive,
                "issensitive", sensitiveCalls::isSensitive,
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

    /** Returns the name of the called function without the {@code core::} prefix. */
    static String unqualifiedName(FunctionCall call) {
        return call.name().startsWith(CORE_PREFIX) ? call.name().substring(CORE_PREFIX.length()) : call.name();
    }

    private Value evaluateOrdinary(FunctionCall call, String name, Scope scope) {
        if (Functions.readsOutside(name)
                && scope.find(ExpressionPrinter.print(call)).orElse(null) instanceof Root.Plain(Value capturedResult)) {
            return capturedResult;
        }
        Function function = evaluator.functions().find(name).orElseThrow(() -> unknownFunction(call));
        List<Value> arguments = evaluateArguments(call, scope);
        boolean expands = call.expandFinal() && !arguments.isEmpty();
        if (expands) {
            Value last = arguments.getLast();
            if (OpaqueValues.isUnknown(last)) {
                return strict.defer(call, scope, arguments);
            }
            arguments.removeLast();
            arguments.addAll(expandFinalArgument(last, call, scope));
        }
        OperandDepth depth = function.looksDeep(arguments) ? OperandDepth.DEEP : OperandDepth.SHALLOW;
        return strict.apply(call, call.arguments(), scope, arguments, depth, function::call);
    }

    private List<Value> evaluateArguments(FunctionCall call, Scope scope) {
        List<Value> values = new ArrayList<>();
        List<EvaluationFailure> failures = new ArrayList<>();
        for (Expression argument : call.arguments()) {
            try {
                values.add(evaluator.evaluateOrThrow(argument, scope));
            } catch (EvaluationFailure failure) {
                failures.add(failure);
            }
        }
        if (!failures.isEmpty()) {
            throw EvaluationFailures.combine(failures);
        }
        return values;
    }

    private List<Value> expandFinalArgument(Value last, FunctionCall call, Scope scope) {
        Expression argument = call.arguments().getLast();
        if (last instanceof Secret) {
            return Iteration.over(evaluator, last, argument, scope).stream()
                    .map(Iteration::value)
                    .toList();
        }
        return Conversions.toList(last)
                .orElseThrow(() -> EvaluationFailures.of(
                        "Invalid expanding argument",
                        "The argument before \"...\" must be a list or set, but it is "
                                + ValuePrinter.describeType(last) + ".",
                        argument.range(),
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
        return new EvaluationFailure(List.of(
                advice != null
                        ? diagnostic
                        : NameSuggester.hint(name, names())
                                .map(diagnostic::withHint)
                                .orElse(diagnostic)));
    }

    /** Rejects a call that has a different number of arguments or that expands its last argument. */
    static void requireArgumentCount(FunctionCall call, int expected) {
        if (call.arguments().size() != expected || call.expandFinal()) {
            throw EvaluationFailures.withoutValues(
                    "Wrong number of function arguments",
                    "The function \"" + call.name() + "\" takes "
                            + Wording.count(expected, "argument") + ", but the call has "
                            + call.arguments().size()
                            + (call.expandFinal() ? " and expands the last one with \"...\"." : "."),
                    call.range());
        }
    }
}
