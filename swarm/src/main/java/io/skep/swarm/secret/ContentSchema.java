package io.skep.swarm.secret;

import static io.skep.plans.schema.Attribute.defaulted;
import static io.skep.plans.schema.Attribute.optional;

import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;

/** The schemas of the {@code secret} and {@code config} blocks. */
final class ContentSchema {
    static final String UNKNOWN = "unknown";
    private static final Type TEXT = new Type.Text();

    private static final Schema CONFIG = Schema.of(
            optional("value", TEXT, "The content.").replacing(),
            optional("base64", TEXT, "The content in base64, for binary data.").replacing(),
            optional("template", TEXT, "The template driver that renders the content for each task: golang.")
                    .replacing(),
            defaulted("labels", new Type.MapOf(TEXT, true), Entries.NONE, "Labels of the secret or config."));

    private static final Schema SECRET = CONFIG.withAttributes(List.of(optional(
                            UNKNOWN,
                            new Type.Bool(),
                            "Marks an imported object whose content skep does not know. It is left unchanged.")
                    .replacing()))
            .withBlock(
                    "driver",
                    false,
                    false,
                    Schema.of(
                            optional("name", TEXT, "The secret driver plugin that supplies the content.")
                                    .replacing(),
                            defaulted("options", new Type.MapOf(TEXT, true), Entries.NONE, "Options for the plugin.")
                                    .replacing()));

    private ContentSchema() {}

    /** Returns the schema for a kind. Only secrets have drivers. */
    static Schema of(ContentKind kind) {
        return switch (kind) {
            case SECRET -> SECRET;
            case CONFIG -> CONFIG;
        };
    }
}
