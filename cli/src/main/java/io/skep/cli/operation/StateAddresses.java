package io.skep.cli.operation;

import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.NameSuggester;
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
    public static List<Address> meantBy(String typed, State state) {
        List<Address> meant = state.resources().keySet().stream()
                .filter(address -> address.toString().equals(typed)
                        || address.isBelow(typed)
                        || typed.equals(withoutKey(address).toString()))
                .toList();
        if (meant.isEmpty()) {
            throw new UserError(typed + " is not in the state." + NameSuggester.closest(typed, state.resources().keySet().stream().map(Address::toString).toList()).map(close -> " Did you mean " + close + "?").orElse(" Run `skep state list` to see what is."));
        }
        return meant;
    }

    private static Address withoutKey(Address address) {
        return new Address(address.module(), address.kind(), address.name(), Optional.empty());
    }

    /** Parses an address, which need not be in the state. */
    public static Address parsed(String typed) {
        try {
            return Address.parse(typed);
        } catch (IllegalArgumentException wrong) {
            throw new UserError(wrong.getMessage() + ". In a shell, quote the address: 'host.web[\"a\"]'", wrong);
        }
    }
}
