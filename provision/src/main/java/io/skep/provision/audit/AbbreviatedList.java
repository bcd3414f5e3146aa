package io.skep.provision.audit;

import java.util.List;

/** Shortens a list of names so that it fits on one line of a table. */
final class AbbreviatedList {

    private static final int SHOWN = 3;

    private AbbreviatedList() {}

    /** Returns the first few distinct names in sorted order, followed by a count of the rest. */
    static String of(List<String> names) {
        List<String> sorted = names.stream().distinct().sorted().toList();
        String shown = String.join(", ", sorted.subList(0, Math.min(SHOWN, sorted.size())));
        return sorted.size() <= SHOWN ? shown : shown + " and " + (sorted.size() - SHOWN) + " more";
    }
}
