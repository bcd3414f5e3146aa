package io.skep.plans.text.jackson;

import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Label;
import io.skep.plans.text.SourcePosition;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.jackson.HclNode.Entries;
import io.skep.plans.text.jackson.HclNode.Entry;
import io.skep.plans.text.jackson.HclNode.Items;
import io.skep.plans.text.jackson.HclNode.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Makes objects of bodies; the rule is told in the package's description. */
final class BodyNodes {
    private final Function<Expression, HclNode> values;

    BodyNodes(Function<Expression, HclNode> values) {
        this.values = values;
    }

    Entries of(Body body) {
        return of(body, body.range(), List.of());
    }

    private Entries of(Body body, SourceRange range, List<HclNode.Label> labels) {
        List<Entry> entries = new ArrayList<>();
        for (AttributeSyntax attribute : body.attributes()) {
            entries.add(new Entry(attribute.name(), attribute.nameRange(), values.apply(attribute.expression())));
        }
        Map<String, List<Block>> types = new LinkedHashMap<>();
        body.blocks()
                .forEach(block -> types.computeIfAbsent(block.type(), _ -> new ArrayList<>())
                        .add(block));
        types.forEach((type, blocks) -> {
            SourceRange place = blocks.getFirst().typeRange();
            if (body.attribute(type).isPresent()) {
                throw new HclReadException("\"" + type + "\" is an attribute and a block of the same body.", place);
            }
            entries.add(new Entry(type, place, together(blocks)));
        });
        return new Entries(entries, Kind.BODY, labels, range);
    }

    private HclNode together(List<Block> blocks) {
        boolean alike =
                blocks.stream().map(block -> block.labels().size()).distinct().count() == 1;
        if (alike) {
            return nested(blocks, 0);
        }
        List<HclNode> each =
                blocks.stream().map(block -> nested(List.of(block), 0)).toList();
        return new Items(each, true, around(blocks));
    }

    private HclNode nested(List<Block> blocks, int depth) {
        if (depth == blocks.getFirst().labels().size()) {
            List<HclNode> bodies = blocks.stream().<HclNode>map(this::body).toList();
            return bodies.size() == 1 ? bodies.getFirst() : new Items(bodies, true, around(blocks));
        }
        Map<String, List<Block>> byLabel = new LinkedHashMap<>();
        blocks.forEach(
                block -> byLabel.computeIfAbsent(block.labels().get(depth).text(), _ -> new ArrayList<>())
                        .add(block));
        List<Entry> entries = new ArrayList<>();
        byLabel.forEach((label, same) ->
                entries.add(new Entry(label, same.getFirst().labels().get(depth).range(), nested(same, depth + 1))));
        return new Entries(entries, Kind.LABELS, List.of(), around(blocks));
    }

    private Entries body(Block block) {
        List<HclNode.Label> labels = block.labels().stream().map(BodyNodes::label).toList();
        SourceRange inside = block.body().range();
        return of(
                block.body(),
                new SourceRange(inside.file(), before(inside), block.range().end()),
                labels);
    }

    /** The opening brace, one char before what lies between the braces. */
    private static SourcePosition before(SourceRange inside) {
        SourcePosition start = inside.start();
        return new SourcePosition(start.line(), start.column() - 1, start.offset() - 1);
    }

    private static HclNode.Label label(Label label) {
        return new HclNode.Label(label.text(), label.range());
    }

    private static SourceRange around(List<Block> blocks) {
        return blocks.getFirst().range().to(blocks.getLast().range());
    }
}
