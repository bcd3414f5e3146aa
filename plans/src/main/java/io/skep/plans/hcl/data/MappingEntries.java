package io.skep.plans.hcl.data;

import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.ObjectConstructor;
import io.skep.plans.hcl.syntax.Expression.ObjectEntry;
import io.skep.plans.hcl.syntax.Expression.TupleConstructor;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.text.SourceRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Collects the entries of one mapping and reports duplicate keys. */
final class MappingEntries {
    private final Diagnostics diagnostics;
    private final List<ObjectEntry> entries = new ArrayList<>();
    private final Map<String, SourceRange> keyRanges = new HashMap<>();

    MappingEntries(Diagnostics diagnostics) {
        this.diagnostics = diagnostics;
    }

    void add(Expression key, Expression value) {
        if (key instanceof Literal.Text text) {
            SourceRange first = keyRanges.putIfAbsent(text.value(), key.range());
            if (first != null) {
                diagnostics.error(
                        "Duplicate key",
                        "The key \"" + text.value() + "\" is already on line "
                                + first.start().line() + ". Keys in a mapping must be unique.",
                        key.range());
                return;
            }
        }
        entries.add(new ObjectEntry(key, value, key.range().to(value.range())));
    }

    ObjectConstructor toObject(SourceRange range) {
        return new ObjectConstructor(entries, true, range);
    }

    /** Reports duplicate keys at any depth of a value. */
    static void reportDuplicates(Expression value, Diagnostics diagnostics) {
        if (value instanceof ObjectConstructor object) {
            MappingEntries entries = new MappingEntries(diagnostics);
            for (ObjectEntry entry : object.entries()) {
                entries.add(entry.key(), entry.value());
                reportDuplicates(entry.value(), diagnostics);
            }
        } else if (value instanceof TupleConstructor list) {
            list.items().forEach(item -> reportDuplicates(item, diagnostics));
        }
    }

    /** Converts a document's top-level mapping, or list of mappings, to a body that contains only attributes. */
    static Body toBody(Expression root, SourceRange fileRange, Diagnostics diagnostics) {
        List<AttributeSyntax> attributes = new ArrayList<>();
        switch (root) {
            case ObjectConstructor object -> addAll(object, attributes, diagnostics);
            case TupleConstructor list
            when list.items().stream().allMatch(ObjectConstructor.class::isInstance)
                    && !list.items().isEmpty() ->
                list.items().forEach(item -> addAll((ObjectConstructor) item, attributes, diagnostics));
            case Literal.Null _ -> {}
            default ->
                diagnostics.error(
                        "Mapping expected",
                        "A topology is a mapping with top-level keys such as \"host\" or \"service\".",
                        root.range());
        }
        return new Body(attributes, List.of(), fileRange);
    }

    private static void addAll(ObjectConstructor object, List<AttributeSyntax> attributes, Diagnostics diagnostics) {
        for (ObjectEntry entry : object.entries()) {
            if (entry.key() instanceof Literal.Text name) {
                attributes.add(new AttributeSyntax(name.value(), name.range(), entry.value(), entry.range()));
            } else {
                diagnostics.error(
                        "Template not allowed in name",
                        "Top-level names must be literal strings. They cannot contain \"${\" or \"%{\".",
                        entry.key().range());
            }
        }
    }
}
