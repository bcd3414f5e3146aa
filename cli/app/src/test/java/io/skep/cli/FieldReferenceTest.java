package io.skep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import io.skep.plans.core.config.BlockType;
import io.skep.plans.schema.FieldDescription;
import io.skep.plans.schema.Nested;
import io.skep.plans.schema.Schema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Checks that docs/reference/fields.md matches the schemas in the code. {@code -Dskep.docs=write} regenerates the page.
 */
class FieldReferenceTest {

    private static final String HEADER = """
            # Field reference

            Generated from the schema that `skep explain BLOCK` prints. For the settings of a driver, see [its page](../drivers.md) or run
            `skep explain host.driver.NAME`.

            - *Default* is the value when the field is omitted. If there is none, skep leaves an omitted field unmanaged.
            - *API* is the oldest Engine API version that supports the field. skep refuses to send it to an older engine.
            - *Change* says whether a new value updates the resource in place or replaces it.
            - A *shared* map may hold entries that skep did not set; it leaves them alone.
            """;

    @Test
    void the_field_reference_matches_the_schemas() throws IOException {
        Path page = Path.of(System.getProperty("skep.home"), "docs", "reference", "fields.md");
        String expected = render(Components.real().blocks());
        if ("write".equals(System.getProperty("skep.docs"))) {
            Files.writeString(page, expected);
        }
        assertThat(Files.readString(page))
                .as("docs/reference/fields.md; regenerate it with -Dskep.docs=write")
                .isEqualTo(expected);
    }

    private static String render(List<BlockType> blocks) {
        StringBuilder text = new StringBuilder(HEADER);
        for (BlockType block : blocks) {
            switch (block.name()) {
                case "host" -> appendHostTables(text, block.schema());
                case "engine" ->
                    text.append(
                            "\n## engine\n\nA profile that hosts can refer to. It takes the fields of a host's `engine` block, except `profile`.\n");
                default -> appendTable(text, block.name(), fieldsOf("", block.schema()));
            }
        }
        return text.toString();
    }

    /** Appends the host's attributes, then a separate table for each unlabeled nested block, because those are long. */
    private static void appendHostTables(StringBuilder text, Schema schema) {
        appendTable(text, "host", fieldsOf("", new Schema(schema.attributes(), List.of())));
        for (Nested nested : schema.blocks()) {
            if (nested.labelled().isEmpty()) {
                appendTable(text, nested.name() + " of a host", fieldsOf("", nested.schema()));
            }
        }
    }

    private static void appendTable(StringBuilder text, String heading, List<FieldDescription> fields) {
        text.append("\n## ").append(heading);
        text.append("\n\n| field | type | default | API | change | description |\n|---|---|---|---|---|---|\n");
        for (FieldDescription field : fields) {
            String defaultText =
                    field.defaultValue().isEmpty() || field.defaultValue().equals("required")
                            ? field.defaultValue()
                            : "`" + field.defaultValue() + "`";
            text.append(String.join(
                            " | ",
                            "| `" + field.path() + "`",
                            field.typeName(),
                            defaultText,
                            field.since().orElse(""),
                            field.replaces() ? "replaces" : "in place",
                            field.description()))
                    .append(" |\n");
        }
    }

    /** Describes all fields of a block and its nested blocks, except those that depend on a block's label. */
    private static List<FieldDescription> fieldsOf(String prefix, Schema schema) {
        List<FieldDescription> fields = new ArrayList<>();
        schema.attributes().forEach(attribute -> fields.add(FieldDescription.of(prefix + attribute.name(), attribute)));
        schema.blocks()
                .forEach(block -> fields.addAll(
                        fieldsOf(prefix + block.name() + (block.repeated() ? "[]." : "."), block.schema())));
        return fields;
    }
}
