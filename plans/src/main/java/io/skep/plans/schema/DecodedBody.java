package io.skep.plans.schema;

import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value.Entries;
import java.util.SortedMap;

/**
 * A block body that was validated against its schema.
 *
 * @param values the attributes, with defaults filled in. A nested block is an object, a repeated block a list of
 *     objects, and a labeled block an object with one key.
 * @param locations the locations of the attributes and blocks that the user wrote, by path, such as {@code
 *     driver.lab.memory} or {@code mount[0].source}
 */
public record DecodedBody(Entries values, SortedMap<String, SourceRange> locations) {}
