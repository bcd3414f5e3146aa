package io.skep.cli.lsp.assist.names;

import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.FieldDescription;
import io.skep.plans.schema.Nested;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.eclipse.lsp4j.CompletionItemKind;

/** Describes the fields and blocks of a schema, in the words of {@code skep explain}. */
final class SchemaElements {
    private SchemaElements() {}

    /**
     * Describes a field.
     *
     * @param isOfResource whether the field belongs to a resource, so that the text says what changing the field does
     */
    static LanguageElement attribute(Attribute attribute, boolean isOfResource) {
        FieldDescription field = FieldDescription.of(attribute.name(), attribute);
        String defaultValue = field.defaultValue().isEmpty() ? "" : "Default: " + field.defaultValue();
        String change =
                field.replaces() ? "Changing it replaces the resource." : "Changing it updates the resource in place.";
        return LanguageElement.of(
                attribute.name(),
                CompletionItemKind.Property,
                field.typeName(),
                field.description()
                        + field.since().map(version -> " (API " + version + ")").orElse(""),
                attribute.required() ? "Required." : defaultValue,
                isOfResource ? change : "");
    }

    /**
     * Describes a block.
     *
     * @param nameCount how many labels the user chooses freely
     */
    static LanguageElement block(Nested block, int nameCount, String description) {
        List<String> contents = new ArrayList<>();
        block.schema().attributes().forEach(attribute -> contents.add(attribute.name()));
        block.schema().blocks().forEach(nested -> contents.add(nested.name() + " { }"));
        return LanguageElement.of(
                        block.name(),
                        CompletionItemKind.Struct,
                        block.required() ? "required block" : "block",
                        description,
                        listing("The label is one of: ", block.labelled().names()),
                        listing("Fields: ", contents))
                .insertedAs(new BlockSnippet().write(block, nameCount));
    }

    private static String listing(String introduction, Collection<String> names) {
        return names.isEmpty() ? "" : introduction + String.join(", ", names) + ".";
    }
}
