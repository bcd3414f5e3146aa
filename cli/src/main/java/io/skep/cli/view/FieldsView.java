package io.skep.cli.view;

import io.skep.cli.terminal.Table;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.FieldDescription;
import io.skep.plans.schema.Nested;
import io.skep.plans.schema.Schema;

/**
 * What may be written in a block, for {@code skep explain}.
 *
 * @param path the block as it was asked for: {@code service.update}
 * @param typed how skep was started, to say what to type next
 */
public record FieldsView(String path, String typed) {

    /** A line for each attribute and each inner block, without a line feed at its end. */
    public String of(Schema schema) {
        Table columns = new Table("FIELD", "TYPE", "DEFAULT", "DESCRIPTION");
        for (Attribute each : schema.attributes()) {
            FieldDescription field = FieldDescription.of(each.name(), each);
            columns.row(field.path(), field.holds(), field.otherwise(), meaning(field));
        }
        for (Nested each : schema.blocks()) {
            columns.row(
                    each.name() + (each.labelled().isEmpty() ? " { }" : " \"LABEL\" { }"),
                    each.repeated() ? "blocks" : "block",
                    each.required() ? "required" : "",
                    typed + " explain " + path + "." + each.name());
        }
        return columns.isEmpty() ? path + " has no fields." : columns.text().stripTrailing();
    }

    /** All that is known of one attribute. */
    public String of(Attribute attribute) {
        FieldDescription field = FieldDescription.of(path, attribute);
        StringBuilder text =
                new StringBuilder(path).append(": ").append(field.holds()).append('\n');
        text.append(meaning(field)).append('\n');
        if (!field.otherwise().isEmpty()) {
            text.append(attribute.required() ? "Required." : "Default: " + field.otherwise())
                    .append('\n');
        }
        return text.append(
                        field.replaces()
                                ? "Changing it replaces the resource."
                                : "Changing it updates the resource in place.")
                .toString();
    }

    /** The labels that a block may bear. */
    public String labels(Nested block) {
        return "The label is one of: " + String.join(", ", block.labelled().names()) + "\nFor details, run: " + typed
                + " explain " + path + "." + block.labelled().names().getFirst();
    }

    private static String meaning(FieldDescription field) {
        return field.meaning()
                + field.since().map(version -> " (API " + version + ")").orElse("");
    }
}
