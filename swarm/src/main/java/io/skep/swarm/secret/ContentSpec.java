package io.skep.swarm.secret;

import static io.skep.plans.schema.Attribute.defaulted;
import static io.skep.plans.schema.Attribute.optional;

import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Named;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.ClusterBlock;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The spec of a secret or config. A {@code raw} component holds a field as it is, to tell whether it is sensitive. */
record ContentSpec(
        Optional<String> value,
        Optional<String> base64,
        Optional<String> template,
        boolean unknown,
        Entries driver,
        @Named("base64") Value rawBase64,
        @Named("labels") Value rawLabels) {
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

    private static final SpecReader<ContentSpec> READER = SpecReader.of(ContentSpec.class, SECRET);

    static ContentSpec of(Entries spec) {
        return READER.read(spec);
    }

    /** Returns the schema for a kind. Only secrets have drivers. */
    static Schema schema(ContentKind kind) {
        return switch (kind) {
            case SECRET -> SECRET;
            case CONFIG -> CONFIG;
        };
    }

    /** Reports what is wrong with a block beyond its schema. */
    static void validate(ContentKind kind, EvaluatedBlock block) {
        Consumer<String> error = detail ->
                ClusterBlock.error(block, "value", "Invalid " + kind.keyword(), block.address() + " " + detail);
        List<Value> unset = List.of(Value.NOTHING, Entries.NONE, Values.bool(false));
        long sources = Stream.of("value", "base64", "driver", UNKNOWN)
                .filter(name -> !unset.contains(block.body().get(name)))
                .count();
        if (sources != 1) {
            String alternatives =
                    kind == ContentKind.SECRET ? "value, base64, driver and unknown = true" : "value and base64";
            error.accept("must set exactly one of " + alternatives + ".");
        }
        if (kind == ContentKind.SECRET) {
            Stream.of("value", "base64")
                    .filter(name -> block.body().get(name) instanceof Value.Text)
                    .forEach(name -> error.accept("would appear in plain text in every plan and state. Set " + name
                            + " from a sensitive variable, or use sensitive(file(\"...\"))."));
        }
        if (of(block.body()).rawBase64 instanceof Value.Text(String text) && !isBase64(text)) {
            error.accept("has a base64 attribute that is not valid base64.");
        }
    }

    private static boolean isBase64(String text) {
        try {
            return Base64.getDecoder().decode(text.strip()).length > 0;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
