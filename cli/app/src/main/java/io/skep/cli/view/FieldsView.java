package io.skep.cli.view;

import io.skep.cli.terminal.Table;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.FieldDescription;
import io.skep.plans.schema.Nested;
import io.skep.plans.schema.Schema;

/**
 * Renders the schema of a block or attribute for {@code skep explain}.
 *
 * @param path the requested path, such as {@code service.update}
 * @param programName the command that started skep, for use in suggested commands
 */
public record FieldsView(String path, String programName) {

    /** Returns a table with one row for each attribute and nested block, without a trailing newline. */
    public String render(Schema schema) {
        Table table = new Table("FIELD", "TYPE", "DEFAULT", "DESCRIPTION");
        for (Attribute attribute : schema.attributes()) {
            FieldDescription field = FieldDescription.of(attribute.name(), attribute);
            table.addRow(
                    field.path(),
                    field.typeName(),
                    field.defaultValue(),
                    description(field).replaceAll("\\s*\\R\\s*", " "));
        }
        for (Nested block : schema.blocks()) {
            table.addRow(
                    block.name() + (block.labelled().isEmpty() ? " { }" : " \"LABEL\" { }"),
                    block.repeated() ? "blocks" : "block",
                    block.required() ? "required" : "",
                    programName + " explain " + path + "." + block.name());
        }
        return table.isEmpty() ? path + " has no fields." : table.render().stripTrailing();
    }

    /** Returns the full description of one attribute. A provider's schema does not say what forces a replacement. */
    public String render(Attribute attribute, boolean knowsReplacement) {
        FieldDescription field = FieldDescription.of(path, attribute);
        StringBuilder text =
                new StringBuilder(path).append(": ").append(field.typeName()).append('\n');
        text.append(description(field)).append('\n');
        if (!field.defaultValue().isEmpty()) {
            text.append(attribute.required() ? "Required." : "Default: " + field.defaultValue())
                    .append('\n');
        }
        if (!knowsReplacement) {
            return text.toString().stripTrailing();
        }
        return text.append(
                        field.replaces()
                                ? "Changing it replaces the resource."
                                : "Changing it updates the resource in place.")
                .toString();
    }

    /** Returns the list of labels that a block accepts. */
    public String renderLabels(Nested block) {
        return "The label is one of: " + String.join(", ", block.labelled().names()) + "\nFor details, run: "
                + programName + " explain " + path + "."
                + block.labelled().names().getFirst();
    }

    private static String description(FieldDescription field) {
        return field.description()
                + field.since().map(version -> " (API " + version + ")").orElse("");
    }
}
