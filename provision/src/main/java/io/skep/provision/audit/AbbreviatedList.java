package io.skep.provision.audit;

import java.util.List;

/** Shortens a list of names so that it fits on one line of a table. */
final class AbbreviatedList {

    private static final int MAX_NAMES = 3;

    private AbbreviatedList() {}

    /** Returns the first few distinct names in sorted order, followed by a count of the rest. */
    static String format(List<String> names) {
        List<String> sorted = names.stream().distinct().sorted().toList();
        String firstNames = String.join(", ", sorted.subList(0, Math.min(MAX_NAMES, sorted.size())));
        return sorted.size() <= MAX_NAMES ? firstNames : firstNames + " and " + (sorted.size() - MAX_NAMES) + " more";
    }
}
