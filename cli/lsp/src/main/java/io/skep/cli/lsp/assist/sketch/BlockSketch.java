package io.skep.cli.lsp.assist.sketch;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A block. A name that nothing follows yet counts as one without a body.
 *
 * @param bodyStart the offset after the opening brace, if there is one
 * @param bodyEnd the offset of the closing brace or, if that is missing, where the block is taken to end
 */
public record BlockSketch(
        WordSketch name, List<WordSketch> labels, OptionalInt bodyStart, List<ItemSketch> items, int bodyEnd, int end)
        implements ItemSketch {

    /** Returns the first label, or an empty string. */
    public String label() {
        return labels.isEmpty() ? "" : labels.getFirst().text();
    }

    public List<FieldSketch> fields() {
        return items.stream()
                .filter(FieldSketch.class::isInstance)
                .map(FieldSketch.class::cast)
                .toList();
    }

    public Optional<FieldSketch> field(String fieldName) {
        return fields().stream().filter(field -> field.isNamed(fieldName)).findFirst();
    }

    boolean bodyContains(int offset) {
        return bodyStart.isPresent() && bodyStart.getAsInt() <= offset && offset <= bodyEnd;
    }
}
