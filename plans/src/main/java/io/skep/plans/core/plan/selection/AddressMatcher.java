package io.skep.plans.core.plan.selection;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the resources that match an address pattern from the user. An address matches itself, a block matches all its
 * instances, and a module matches everything in it. In an address or a block, {@code *} matches any text.
 */
public final class AddressMatcher {

    private AddressMatcher() {}

    /** Returns the addresses that match any of the patterns. Reports an error for each pattern that matches nothing. */
    public static SortedSet<Address> match(
            Collection<String> patterns, String option, Collection<Address> candidates, Diagnostics diagnostics) {
        TreeSet<Address> found = new TreeSet<>();
        for (String text : patterns) {
            Pattern pattern = compile(text);
            boolean matched = false;
            for (Address address : candidates) {
                if (matches(pattern, address) || address.isInModule(text)) {
                    found.add(address);
                    matched = true;
                }
            }
            if (!matched) {
                diagnostics.add(Diagnostic.error(
                                "Invalid -" + option + " address",
                                "No resource in the topology or the state matches " + text + ".")
                        .withHint(withName(text, candidates)
                                .orElse(
                                        "Use an address such as host.web, host.web[\"a\"], host.web* or user.people[\"ann/*\"], or *.shop_* for the whole stack shop. "
                                                + "Run `skep state list` to see the addresses.")));
            }
        }
        return found;
    }

    /**
     * Suggests addresses for a name that was given without its kind, such as {@code host.web} for {@code web}. If there
     * is a host of that name, its engine and node are not suggested too.
     */
    private static Optional<String> withName(String name, Collection<Address> candidates) {
        List<Address> named = candidates.stream()
                .map(Address::block)
                .filter(block -> block.name().equals(name))
                .distinct()
                .toList();
        return named.stream()
                .filter(block -> block.is(Kinds.HOST) || block.is(Kinds.SERVICE) || !named.contains(block.host()))
                .map(Address::toString)
                .reduce((left, right) -> left + " or " + right)
                .map(addresses -> "Did you mean " + addresses + "?");
    }

    private static boolean matches(Pattern pattern, Address address) {
        return pattern.matcher(address.toString()).matches()
                || pattern.matcher(address.block().toString()).matches()
                || (address.isDeposed() && matches(pattern, address.withoutDeposedSuffix()));
    }

    private static Pattern compile(String text) {
        return Pattern.compile(
                Arrays.stream(text.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining(".*")));
    }
}
