package io.skep.plans.hcl.eval;

import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.lexer.SourceFragment;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.Dialect;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.FunctionCall;
import io.skep.plans.hcl.syntax.Expression.GetAttribute;
import io.skep.plans.hcl.syntax.Expression.GetIndex;
import io.skep.plans.hcl.syntax.Expression.Variable;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.ValuePrinter;
import java.util.List;

/**
 * Implements the functions {@code templatefile} and {@code templatestring}. A template sees only the variables passed
 * to it. It cannot render further templates, which rules out recursion.
 */
final class TemplateCalls {

    private static final String INVALID_ARGUMENT = "Invalid function argument";

    private final Evaluator evaluator;
    private final StrictEvaluation strict;
    private boolean inTemplate;

    TemplateCalls(Evaluator evaluator, StrictEvaluation strict) {
        this.evaluator = evaluator;
        this.strict = strict;
    }

    boolean isRendering() {
        return inTemplate;
    }

    Value templateFile(FunctionCall call, Scope scope) {
        CallEvaluator.requireArgumentCount(call, 2);
        Value path = evaluator.evaluateOrThrow(call.arguments().getFirst(), scope);
        Value variables = evaluator.evaluateOrThrow(call.arguments().getLast(), scope);
        if (OpaqueValues.isUnknown(path) || OpaqueValues.isUnknown(variables)) {
            return strict.defer(call, scope, List.of(path, variables));
        }
        Value text = evaluator.evaluateOrThrow(toFileCall(call), scope);
        String name = OpaqueValues.reveal(path) instanceof Text(String content) ? content : "template";
        return render(call, scope, text, variables, path instanceof Secret ? "(sensitive value)" : name);
    }

    /** Returns the {@code file} call that reads the template of a {@code templatefile} call. */
    static FunctionCall toFileCall(FunctionCall call) {
        Expression path = call.arguments().getFirst();
        return new FunctionCall(Dialect.of(call).qualify("file"), call.nameRange(), List.of(path), false, path.range());
    }

    Value templateString(FunctionCall call, Scope scope) {
        CallEvaluator.requireArgumentCount(call, 2);
        Expression template = call.arguments().getFirst();
        if (!(template instanceof Variable || template instanceof GetAttribute || template instanceof GetIndex)) {
            throw EvaluationFailure.withoutValues(
                    INVALID_ARGUMENT,
                    "The template must be a reference, such as local.greeting. A literal template is rendered without"
                            + " this function.",
                    template.range());
        }
        Value text = evaluator.evaluateOrThrow(template, scope);
        Value variables = evaluator.evaluateOrThrow(call.arguments().getLast(), scope);
        if (OpaqueValues.isUnknown(text) || OpaqueValues.isUnknown(variables)) {
            return strict.defer(call, scope, List.of(text, variables));
        }
        return render(call, scope, text, variables, "template");
    }

    private Value render(FunctionCall call, Scope scope, Value text, Value variables, String name) {
        if (inTemplate) {
            throw EvaluationFailure.withoutValues(
                    "Error in function call",
                    "A template cannot call " + CallEvaluator.unqualifiedName(call)
                            + "(). Pass the result in as a template variable instead.",
                    call.range());
        }
        Entries bindings =
                validateVariables(call, variables instanceof Secret ? OpaqueValues.reveal(variables) : variables);
        boolean secret = text instanceof Secret || variables instanceof Secret;
        inTemplate = true;
        try {
            Value result = secret
                    ? StrictEvaluation.runRedacted(
                            call, () -> parseAndEvaluate(call, OpaqueValues.reveal(text), bindings, name))
                    : parseAndEvaluate(call, text, bindings, name);
            if (!secret) {
                return result;
            }
            return OpaqueValues.containsUnknown(result)
                    ? strict.defer(call, scope, List.of(result))
                    : strict.wrapSensitive(call, scope, result);
        } finally {
            inTemplate = false;
        }
    }

    private Value parseAndEvaluate(FunctionCall call, Value text, Entries variables, String name) {
        if (!(text instanceof Text(String content))) {
            throw EvaluationFailure.withoutValues(
                    INVALID_ARGUMENT,
                    "The template must be a string, but it is " + ValuePrinter.describeType(text) + ".",
                    call.arguments().getFirst().range());
        }
        Diagnostics diagnostics = new Diagnostics();
        Dialect dialect = Dialect.of(call);
        // Terraform's file() keeps a byte order mark, but its parser does not.
        String source = dialect == Dialect.TERRAFORM && content.startsWith("\uFEFF") ? content.substring(1) : content;
        Expression template = HclSyntax.parseTemplate(
                        SourceFragment.of(new SourceFile(name, source)), dialect, diagnostics)
                .orElseThrow(() -> new EvaluationFailure(diagnostics.list()));
        return evaluator.evaluateOrThrow(template, Scope.ofValues(variables.entries()));
    }

    private static Entries validateVariables(FunctionCall call, Value variables) {
        Expression argument = call.arguments().getLast();
        if (!(variables instanceof Entries entries)) {
            throw EvaluationFailure.withoutValues(
                    INVALID_ARGUMENT,
                    "The template variables must be an object, but this argument is "
                            + ValuePrinter.describeType(variables) + ".",
                    argument.range());
        }
        entries.entries().keySet().stream()
                .filter(name -> !ValuePrinter.isIdentifier(name))
                .findFirst()
                .ifPresent(name -> {
                    throw EvaluationFailure.withoutValues(
                            INVALID_ARGUMENT,
                            ValuePrinter.quote(name) + " is not a valid template variable name.",
                            argument.range());
                });
        return entries;
    }
}
