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
    private static final Pattern KEY = Pattern.compile("(\\w+)\\[\"(.*)\"]");

    private RemovedFakeValues() {}

    /** Returns the desired values, with null for each value that the update removes. */
    static Entries by(Change.Update update) {
        TreeMap<String, Value> dressed = new TreeMap<>(update.after().entries());
        for (Difference difference : update.differences()) {
            if (difference.after() instanceof Value.Nothing) {
                Matcher inMap = KEY.matcher(difference.path());
                if (inMap.matches()) {
                    TreeMap<String, Value> map = new TreeMap<>(Values.entriesOf(new Entries(dressed), inMap.group(1))
                            .entries());
                    map.put(inMap.group(2), Value.NOTHING);
                    dressed.put(inMap.group(1), new Entries(map));
                } else {
                    dressed.put(difference.path(), Value.NOTHING);
                }
            }
        }
        return new Entries(dressed);
    }
}
