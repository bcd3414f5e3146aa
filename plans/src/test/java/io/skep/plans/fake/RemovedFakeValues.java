package io.skep.plans.fake;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Marks the values that an update removes. */
final class RemovedFakeValues {
    private static final Pattern MAP_KEY_PATH = Pattern.compile("(\\w+)\\[\"(.*)\"]");

    private RemovedFakeValues() {}

    /** Returns the desired values, with null for each value that the update removes. */
    static Entries desiredWithRemovals(Change.Update update) {
        TreeMap<String, Value> values = new TreeMap<>(update.after().entries());
        for (Difference difference : update.differences()) {
            if (difference.after() instanceof Value.Nothing) {
                Matcher mapKey = MAP_KEY_PATH.matcher(difference.path());
                if (mapKey.matches()) {
                    TreeMap<String, Value> map = new TreeMap<>(Values.entriesOf(new Entries(values), mapKey.group(1))
                            .entries());
                    map.put(mapKey.group(2), Value.NOTHING);
                    values.put(mapKey.group(1), new Entries(map));
                } else {
                    values.put(difference.path(), Value.NOTHING);
                }
            }
        }
        return new Entries(values);
    }
}
