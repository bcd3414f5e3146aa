package io.skep.plans.hcl.data;

import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.hcl.syntax.ObjectConstructor;
import io.skep.plans.hcl.syntax.ObjectEntry;
import io.skep.plans.hcl.syntax.TupleConstructor;
import io.skep.plans.text.SourceRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Gathers the entries of one mapping and refuses a key that is there twice. */
final class MappingEntries {
    private final Diagnostics diagnostics;
    private final List<ObjectEntry> entries = new ArrayList<>();
    private final Map<String, SourceRange> seen = new HashMap<>();

    MappingEntries(Diagnostics diagnostics) {
        this.diagnostics = diagnostics;
    }

    void add(Expression key, Expression value) {
        if (key instanceof Literal.Text text) {
            SourceRange first = seen.putIfAbsent(text.value(), key.range());
            if (first != null) {
                diagnostics.error(
                        "Duplicate key",
                        "The key \"" + text.value() + "\" is already on line "
                                + first.start().line() + ". Each key may stand only once in a mapping.",
                        key.range());
                return;
            }
        }
        entries.add(new ObjectEntry(key, value, key.range().to(value.range())));
    }

    ObjectConstructor object(SourceRange range) {
        return new ObjectConstructor(entries, true, range);
    }

    /** Reports the keys that stand twice anywhere in a value. */
    static void refuseDuplicates(Expression value, Diagnostics diagnostics) {
        if (value instanceof ObjectConstructor object) {
            MappingEntries entries = new MappingEntries(diagnostics);
            for (ObjectEntry entry : object.entries()) {
                entries.add(entry.key(), entry.value());
                refuseDuplicates(entry.value(), diagnostics);
            }
        } else if (value instanceof TupleConstructor list) {
            list.items().forEach(item -> refuseDuplicates(item, diagnostics));
        }
    }

    /** A document's outermost mapping, or list of mappings, as attributes. */
    static Body body(Expression root, SourceRange whole, Diagnostics diagnostics) {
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
                        "A topology is a mapping: names like \"host\" or \"service\", each with what belongs to it.",
                        root.range());
        }
        return new Body(attributes, List.of(), whole);
    }

    private static void addAll(ObjectConstructor object, List<AttributeSyntax> attributes, Diagnostics diagnostics) {
        for (ObjectEntry entry : object.entries()) {
            if (entry.key() instanceof Literal.Text name) {
                attributes.add(new AttributeSyntax(name.value(), name.range(), entry.value(), entry.range()));
            } else {
                diagnostics.error(
                        "Template as a name",
                        "At the outermost level names are plain text: \"${\" and \"%{\" are not possible here.",
                        entry.key().range());
            }
        }
    }
}
