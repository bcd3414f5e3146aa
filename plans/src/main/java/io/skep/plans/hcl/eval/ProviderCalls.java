package io.skep.plans.hcl.eval;

import io.skep.plans.hcl.syntax.Expression.FunctionCall;
import io.skep.plans.text.eval.Root;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.eval.function.Function;
import io.skep.plans.text.eval.function.Functions;
import io.skep.plans.text.value.Value.Text;
import java.util.Optional;

/**
 * Finds the function of a call to {@code provider::NAME::FUNCTION}. Only the call's module knows what the name stands for, so a
 * value that is recomputed later captures the provider under the name of the call.
 */
final class ProviderCalls {
    private ProviderCalls() {}

    /** OpenTofu allows an alias after the name. It makes no difference, because a function gets no configuration. */
    static boolean matches(FunctionCall call) {
        return call.name().startsWith("provider::") && call.name().split("::", -1).length > 2;
    }

    /** Returns the source and version of the call's provider. */
    static Optional<String> provider(Functions functions, FunctionCall call, Scope scope) {
        return scope.find(call.name()).orElse(null) instanceof Root.Plain(Text(String captured))
                ? Optional.of(captured)
                : functions.providers().providerNamed(call.name().split("::", -1)[1], call.nameRange());
    }

    static Function function(Functions functions, FunctionCall call, Scope scope, boolean inTemplate) {
        if (inTemplate) {
            throw unknown(call, "A template cannot call a provider's function. Pass the result in as a variable.");
        }
        String[] names = call.name().split("::", -1);
        String provider = provider(functions, call, scope)
                .orElseThrow(() -> unknown(
                        call, "The module has no provider \"" + names[1] + "\". Add it to required_providers."));
        String name = names[names.length - 1];
        return functions
                .providers()
                .find(provider, name)
                .orElseThrow(() -> unknown(call, "The provider " + provider + " has no function \"" + name + "\"."));
    }

    private static EvaluationFailure unknown(FunctionCall call, String detail) {
        return EvaluationFailure.withoutValues("Call to unknown function", detail, call.nameRange());
    }
}
