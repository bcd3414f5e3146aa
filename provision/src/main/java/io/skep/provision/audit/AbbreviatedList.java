package io.skep.provision.audit;

import java.util.List;

/** A list for one line of a table. */
final class AbbreviatedList {

    private static final int SHOWN = 3;

    private AbbreviatedList() {}

    /** The first of them by name, and how many more there are. */
    static String of(List<String> names) {
        List<String> sorted = names.stream().distinct().sorted().toList();
        String shown = String.join(", ", sorted.subList(0, Math.min(SHOWN, sorted.size())));
        return sorted.size() <= SHOWN ? shown : shown + " and " + (sorted.size() - SHOWN) + " more";
    }
}
