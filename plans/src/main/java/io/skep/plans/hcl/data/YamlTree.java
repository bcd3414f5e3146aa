package io.skep.plans.hcl.data;

import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.hcl.syntax.TupleConstructor;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.SourceRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;

/** Builds expressions from the YAML parser's events, to a limited depth and size. */
final class YamlTree extends YamlComposer<Expression> {

    private final SourceFile source;
    private final CodePoints offsets;
    private final Diagnostics diagnostics;
    private final YamlScalars scalars;
    private int lastOffset;

    YamlTree(SourceFile source, CodePoints offsets, Diagnostics diagnostics) {
        super(source, diagnostics, "YAML", DataLimits.MAX_DEPTH);
        this.source = source;
        this.offsets = offsets;
        this.diagnostics = diagnostics;
        this.scalars = new YamlScalars(source, diagnostics);
    }

    /** Returns the only document, or a null literal if the file is empty. Empty documents after the first are ignored. */
    Expression root() {
        Expression root = nextDocument().map(this::readNode).orElseGet(() -> new Literal.Null(source.range(0, 0)));
        for (Optional<Event> next = nextDocument(); next.isPresent(); next = nextDocument()) {
            if (!(next.get() instanceof ScalarEvent scalar
                    && scalar.isPlain()
                    && scalar.getValue().isEmpty())) {
                throw reject(
                        "Multiple documents",
                        "A topology file must contain only one YAML document. Remove this \"---\".",
                        documentStart());
            }
        }
        return root;
    }

    /** Returns the offset of the last event that was read. */
    int lastOffset() {
        return lastOffset;
    }

    @Override
    protected Expression scalar(ScalarEvent scalar, SourceRange range) {
        return scalars.expression(scalar, range);
    }

    @Override
    protected Expression key(ScalarEvent key, SourceRange range) {
        if (isMergeKey(key)) {
            throw reject(
                    "Merge key",
                    "YAML 1.2 has no merge key \"<<\". Use an alias for a whole value, or the function merge() in a"
                            + " template: \"${merge(local.a, local.b)}\".",
                    range);
        }
        return scalars.key(key, range);
    }

    @Override
    protected Expression mapping(CollectionStartEvent start, SourceRange range) {
        start.getTag().ifPresent(tag -> scalars.checkTag(tag, "map", range));
        MappingEntries entries = new MappingEntries(diagnostics);
        List<Expression> values = new ArrayList<>();
        Event end = readEntries((_, key, value) -> {
            entries.add(key, value);
            values.add(value);
        });
        return entries.toObject(collectionRange(range, values, end));
    }

    @Override
    protected Expression sequence(CollectionStartEvent start, SourceRange range) {
        start.getTag().ifPresent(tag -> scalars.checkTag(tag, "seq", range));
        List<Expression> items = new ArrayList<>();
        Event end = readItems(items::add);
        return new TupleConstructor(items, collectionRange(range, items, end));
    }

    /**
     * Returns the range of a collection. A flow collection ends at its bracket. A block collection ends at its last
     * value, excluding trailing blank lines.
     */
    private SourceRange collectionRange(SourceRange start, List<Expression> values, Event end) {
        SourceRange closing = range(end);
        if (closing.start().offset() < closing.end().offset()) {
            return start.to(closing);
        }
        return values.isEmpty() ? start : start.atStart().to(values.getLast().range());
    }

    @Override
    protected void checkAliasLimit(int aliasedValues, int allValues, SourceRange range) {
        if (aliasedValues > DataLimits.MAX_ALIASED_VALUES) {
            throw reject(
                    "Too many aliases",
                    "The aliases in this file expand to more than " + DataLimits.MAX_ALIASED_VALUES + " values.",
                    range);
        }
    }

    @Override
    protected SourceRange range(Event event) {
        int start = event.getStartMark()
                .map(mark -> offsets.charOffset(mark.getIndex()))
                .orElse(0);
        int end = event.getEndMark()
                .map(mark -> offsets.charOffset(mark.getIndex()))
                .orElse(start);
        while (end > start && Character.isWhitespace(source.text().charAt(end - 1))) {
            end--;
        }
        lastOffset = start;
        return source.range(start, end);
    }
}
