package io.skep.plans.core.state;

import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.NameSuggester;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Resolves command-line arguments to resource addresses. */
public final class StateAddresses {
    private StateAddresses() {}

    /**
     * Returns the matching addresses in the state: one address, all instances of {@code kind.name}, or everything in
     * {@code module.name}.
     *
     * @throws UserError if nothing matches
     */
    public static List<Address> resolve(String argument, State state) {
        List<Address> matches = state.resources().keySet().stream()
                .filter(address -> address.toString().equals(argument)
                        || address.isInModule(argument)
                        || argument.equals(withoutKey(address).toString()))
                .toList();
        if (matches.isEmpty()) {
            throw notInState(argument, state.resources().keySet());
        }
        return matches;
    }

    /** Returns the error for an argument that names none of the state's addresses. */
    public static UserError notInState(String argument, Collection<Address> addresses) {
        return new UserError(argument + " is not in the state."
                + NameSuggester.closest(
                                argument,
                                addresses.stream().map(Address::toString).toList())
                        .map(suggestion -> " Did you mean " + suggestion + "?")
                        .orElse(" Run `skep state list` to see what is."));
    }

    private static Address withoutKey(Address address) {
        return new Address(address.module(), address.kind(), address.name(), Optional.empty());
    }

    /** Parses an address, which need not be in the state. */
    public static Address parse(String argument) {
        try {
            return Address.parse(argument);
        } catch (IllegalArgumentException e) {
            throw new UserError(e.getMessage() + ". In a shell, quote the address: 'host.web[\"a\"]'", e);
        }
    }
}
