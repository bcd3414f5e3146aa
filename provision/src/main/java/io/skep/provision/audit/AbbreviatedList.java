package io.skep.provision.audit;

import io.skep.plans.text.Wording;
import java.util.List;

/** Shortens a list of names so that it fits on one line of a table. */
final class AbbreviatedList {

    private static final int MAX_NAMES = 3;

    private AbbreviatedList() {}

    /** Returns the first few distinct names in sorted order, followed by a count of the rest. */
    static String format(List<String> names) {
        return Wording.list(names.stream().distinct().sorted().toList(), MAX_NAMES);
    }
}
