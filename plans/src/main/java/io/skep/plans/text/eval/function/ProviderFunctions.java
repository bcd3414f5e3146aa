package io.skep.plans.text.eval.function;

import io.skep.plans.text.SourceRange;
import java.util.Optional;

/** The functions of Terraform's providers, which are called as {@code provider::NAME::FUNCTION}. */
@FunctionalInterface
public interface ProviderFunctions {
    ProviderFunctions NONE = (_, _) -> Optional.empty();

    /**
     * Returns a provider's function, or empty if it has none of that name.
     *
     * @param provider the provider's source and version, with a space between them
     */
    Optional<Function> find(String provider, String name);

    /** Returns the source and version of the provider that the module of a call requires under this name. */
    default Optional<String> providerNamed(String name, SourceRange call) {
        return Optional.empty();
    }
}
