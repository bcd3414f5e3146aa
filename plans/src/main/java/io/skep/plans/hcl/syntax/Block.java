package io.skep.plans.hcl.syntax;

import io.skep.plans.text.SourceRange;
import java.util.List;

/**
 * A block, {@code type "label" { body }}.
 *
 * @param header the range from the type to the last label, which diagnostics about the whole block underline
 * @param range from the type to the closing brace
 */
public record Block(
        String type, SourceRange typeRange, List<Label> labels, Body body, SourceRange header, SourceRange range) {
    public Block {
        labels = List.copyOf(labels);
    }

    /** Returns the type and quoted labels for use in messages, such as {@code host "bravo"}. */
    public String title() {
        StringBuilder title = new StringBuilder(type);
        labels.forEach(label -> title.append(" \"").append(label.text()).append('"'));
        return title.toString();
    }
}
