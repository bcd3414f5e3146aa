package io.skep.plans.text.jackson;

import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Label;
import io.skep.plans.text.SourcePosition;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.jackson.HclNode.Entry;
import io.skep.plans.text.jackson.HclNode.ListNode;
import io.skep.plans.text.jackson.HclNode.ObjectKind;
import io.skep.plans.text.jackson.HclNode.ObjectValueNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Converts HCL bodies to object nodes, following the rules in the package documentation. */
final class BodyNodes {
    private final Function<Expression, HclNode> expressionConverter;

    BodyNodes(Function<Expression, HclNode> expressionConverter) {
        this.expressionConverter = expressionConverter;
    }

    ObjectValueNode convert(Body body) {
        return convert(body, body.range(), List.of());
    }

    private ObjectValueNode convert(Body body, SourceRange range, List<HclNode.Label> labels) {
        List<Entry> entries = new ArrayList<>();
        for (AttributeSyntax attribute : body.attributes()) {
            entries.add(new Entry(
                    attribute.name(), attribute.nameRange(), expressionConverter.apply(attribute.expression())));
        }
        Map<String, List<Block>> blocksByType = new LinkedHashMap<>();
        body.blocks()
                .forEach(block -> blocksByType
                        .computeIfAbsent(block.type(), _ -> new ArrayList<>())
                        .add(block));
        blocksByType.forEach((type, blocks) -> {
            SourceRange typeRange = blocks.getFirst().typeRange();
            if (body.attribute(type).isPresent()) {
                throw new HclReadException(
                        "\"" + type + "\" is defined as both an attribute and a block in the same body.", typeRange);
            }
            entries.add(new Entry(type, typeRange, groupBlocks(blocks)));
        });
        return new ObjectValueNode(entries, ObjectKind.BODY, labels, range);
    }

    private HclNode groupBlocks(List<Block> blocks) {
        boolean sameLabelCount =
                blocks.stream().map(block -> block.labels().size()).distinct().count() == 1;
        if (sameLabelCount) {
            return nestByLabel(blocks, 0);
        }
        List<HclNode> nodes =
                blocks.stream().map(block -> nestByLabel(List.of(block), 0)).toList();
        return new ListNode(nodes, true, rangeOf(blocks));
    }

    private HclNode nestByLabel(List<Block> blocks, int depth) {
        if (depth == blocks.getFirst().labels().size()) {
            List<HclNode> bodies =
                    blocks.stream().<HclNode>map(this::convertBlockBody).toList();
            return bodies.size() == 1 ? bodies.getFirst() : new ListNode(bodies, true, rangeOf(blocks));
        }
        Map<String, List<Block>> byLabel = new LinkedHashMap<>();
        blocks.forEach(
                block -> byLabel.computeIfAbsent(block.labels().get(depth).text(), _ -> new ArrayList<>())
                        .add(block));
        List<Entry> entries = new ArrayList<>();
        byLabel.forEach((label, group) -> entries.add(
                new Entry(label, group.getFirst().labels().get(depth).range(), nestByLabel(group, depth + 1))));
        return new ObjectValueNode(entries, ObjectKind.LABELS, List.of(), rangeOf(blocks));
    }

    private ObjectValueNode convertBlockBody(Block block) {
        List<HclNode.Label> labels =
                block.labels().stream().map(BodyNodes::convertLabel).toList();
        SourceRange bodyRange = block.body().range();
        return convert(
                block.body(),
                new SourceRange(
                        bodyRange.file(),
                        openingBracePosition(bodyRange),
                        block.range().end()),
                labels);
    }

    /** Returns the position of the opening brace, one char before the range of the body. */
    private static SourcePosition openingBracePosition(SourceRange bodyRange) {
        SourcePosition start = bodyRange.start();
        return new SourcePosition(start.line(), start.column() - 1, start.offset() - 1);
    }

    private static HclNode.Label convertLabel(Label label) {
        return new HclNode.Label(label.text(), label.range());
    }

    private static SourceRange rangeOf(List<Block> blocks) {
        return blocks.getFirst().range().to(blocks.getLast().range());
    }
}
