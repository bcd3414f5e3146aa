package io.skep.plans.core.diff;

import io.skep.plans.core.model.Difference;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Overwrites the attributes of a spec with their observed values wherever the two differ. */
public final class ObservedOverlay {
    private static final Pattern SEGMENT = Pattern.compile("\\[\"(.*?)\"]|\\[(\\d+)]|\\.?([^.\\[]+)");

    private ObservedOverlay() {}

    /**
     * Returns a spec that matches the observed values.
     *
     * @param observedIsAfter whether the differences hold the observed value in {@code after}, as drift does
     */
    public static Entries apply(Entries spec, List<Difference> differences, Entries observed, boolean observedIsAfter) {
        Entries result = spec;
        for (Difference difference : differences) {
            Value value = observedIsAfter ? difference.after() : difference.before();
            result = withValue(result, observed, segments(difference.path()), value);
        }
        return result;
    }

    /**
     * Splits a path into names and keys. Stops at the first list index, which is returned as an empty segment, because
     * a list that differs is replaced as a whole.
     */
    private static List<String> segments(String path) {
        List<String> segments = new ArrayList<>();
        Matcher matcher = SEGMENT.matcher(path);
        while (matcher.find()) {
            if (matcher.group(2) != null) {
                segments.add("");
                return segments;
            }
            segments.add(matcher.group(1) != null ? matcher.group(1) : matcher.group(3));
        }
        return segments;
    }

    private static Entries withValue(Entries spec, Entries observed, List<String> segments, Value value) {
        String key = segments.getFirst();
        if (segments.size() == 1) {
            return spec.with(key, value);
        } else if (segments.get(1).isEmpty()) {
            return spec.with(key, observed.get(key));
        }
        Entries inner = withValue(
                Values.entriesOf(spec, key),
                Values.entriesOf(observed, key),
                segments.subList(1, segments.size()),
                value);
        return spec.with(key, inner);
    }
}
