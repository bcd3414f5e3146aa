package io.skep.cli.lsp.assist.names;

import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Nested;
import io.skep.plans.schema.Schema;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes a block with a tab stop for each label and required field. For a host, that is:
 *
 * <pre>
 * host "${1:name}" {
 *     driver "${2|aws,generic,...|}" {
 *         $3
 *     }
 * }
 * </pre>
 */
final class BlockSnippet {
    /** The number of tab stops written so far. */
    private int tabStops;

    /**
     * Returns the snippet for a block.
     *
     * @param nameCount how many labels the user chooses freely
     */
    String write(Nested block, int nameCount) {
        StringBuilder header = new StringBuilder(block.name());
        for (int remaining = nameCount; remaining > 0; remaining--) {
            header.append(" \"${" + ++tabStops + (remaining > 1 ? ":type" : ":name") + "}\"");
        }
        if (!block.labelled().isEmpty()) {
            header.append(" \"${" + ++tabStops + "|"
                    + String.join(",", block.labelled().names()) + "|}\"");
        }
        return header + " {\n\t" + body(block.schema()).replace("\n", "\n\t") + "\n}";
    }

    private String body(Schema schema) {
        List<String> items = new ArrayList<>();
        for (Attribute attribute : schema.attributes()) {
            if (attribute.required()) {
                items.add(attribute.name() + " = $" + ++tabStops);
            }
        }
        for (Nested nested : schema.blocks()) {
            if (nested.required()) {
                items.add(write(nested, /* nameCount= */ 0));
            }
        }
        return items.isEmpty() ? "$" + ++tabStops : String.join("\n", items);
    }
}
