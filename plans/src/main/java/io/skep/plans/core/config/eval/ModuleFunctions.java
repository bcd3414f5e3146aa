package io.skep.plans.core.config.eval;

import io.skep.plans.core.config.ProviderCatalog;
import io.skep.plans.core.config.blocks.Declarations;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.eval.EvaluationFailure;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.eval.function.Function;
import io.skep.plans.text.eval.function.ProviderFunctions;
import java.util.Optional;

/** Finds a provider by the name that it has in the module of the calling file. The console and tests use the root module's names. */
record ModuleFunctions(
        Declarations root, ModuleDirectories modules, Optional<ProviderCatalog> catalog, Diagnostics diagnostics)
        implements ProviderFunctions {
    @Override
    public Optional<Function> find(String provider, String name) {
        return catalog.flatMap(found -> found.find(provider, name));
    }

    @Override
    public Optional<String> providerNamed(String name, SourceRange call) {
        return modules.moduleOf(call.file())
                .orElse(root)
                .providers()
                .declared(name)
                .map(required -> {
                    try {
                        return required.source() + " "
                                + ModuleProviders.require(catalog).version(required.source(), required.constraint());
                    } catch (UserError e) {
                        // Reported here, so that try and can do not hide it.
                        Diagnostic unusable = ModuleProviders.unusable(e, required.range());
                        if (!diagnostics.list().contains(unusable)) {
                            diagnostics.add(unusable);
                        }
                        throw EvaluationFailure.alreadyReported();
                    }
                });
    }
}
