package io.skep.plans.core.plan;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.resource.Address;
import java.util.Arrays;
import java.util.Collection;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the resources that a user names: an address or a block for all its instances, either with {@code *} for any text; a module for all in it. */
final class AddressMatcher {

    private AddressMatcher() {}

    /** All that one of the texts names; a text that names nothing is an error. */
    static SortedSet<Address> by(
            Collection<String> texts, String option, Collection<Address> all, Diagnostics problems) {
        TreeSet<Address> found = new TreeSet<>();
        for (String text : texts) {
            Pattern pattern = pattern(text);
            boolean any = false;
            for (Address address : all) {
                if (matches(pattern, address) || address.isBelow(text)) {
                    found.add(address);
                    any = true;
                }
            }
            if (!any) {
                problems.add(Diagnostic.error(
                                "Unknown " + option, "Neither the topology nor the state has a resource " + text + ".")
                        .withHint(
                                "An address looks like host.web, host.web[\"a\"] or host.web*, and *.shop_* is all of the stack shop; "
                                        + "skep state list shows them."));
            }
        }
        return found;
    }

    private static boolean matches(Pattern pattern, Address address) {
        return pattern.matcher(address.toString()).matches()
                || pattern.matcher(address.block().toString()).matches()
                || (address.isFormer() && matches(pattern, address.current()));
    }

    private static Pattern pattern(String text) {
        return Pattern.compile(
                Arrays.stream(text.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining(".*")));
    }
}
