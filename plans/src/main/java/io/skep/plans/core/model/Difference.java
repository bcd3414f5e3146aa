package io.skep.plans.core.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.skep.plans.text.value.Value;

/**
 * A difference in one attribute.
 *
 * @param path the attribute's path, such as {@code update.delay} or {@code labels["size"]}
 * @param before the old value, or {@link Value#NOTHING} if it was absent
 * @param after the new value, or {@link Value#NOTHING} if it will be absent
 * @param forcesReplacement whether the change forces replacement of the resource
 */
public record Difference(
        String path,
        Value before,
        Value after,
        @JsonProperty("replaces") boolean forcesReplacement) {
    /** Returns the same difference as one that an update resolves. */
    public Difference inPlace() {
        return new Difference(path, before, after, false);
    }
}
