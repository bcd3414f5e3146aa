package io.skep.cli.lsp.assist.sketch;

import io.skep.cli.lsp.assist.sketch.CursorTarget.OnItemName;
import io.skep.cli.lsp.assist.sketch.CursorTarget.OnLabel;
import io.skep.plans.hcl.lexer.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A place in a file where a name can stand.
 *
 * @param blocks the blocks whose bodies contain the place, outermost first
 * @param siblings the other items of the innermost body
 */
public record EditorCursor(List<BlockSketch> blocks, List<ItemSketch> siblings, CursorTarget target) {

    /** Returns what is at an offset, or empty in a comment, in plain text, or wherever else no name can stand. */
    public static Optional<EditorCursor> at(FileSketch file, int offset) {
        String text = file.document().text();
        if (file.comments().stream().anyMatch(comment -> isInComment(text, comment, offset))) {
            return Optional.empty();
        }
        List<BlockSketch> blocks = new ArrayList<>();
        List<ItemSketch> items = file.items();
        Optional<ItemSketch> item = itemAt(items, offset);
        while (item.isPresent() && item.get() instanceof BlockSketch block && block.bodyContains(offset)) {
            blocks.add(block);
            items = block.items();
            item = itemAt(items, offset);
        }
        if (!blocks.isEmpty()) {
            item = item.filter(found -> !isBehindInOneLineBlock(found, blocks.getLast(), text, offset));
        }
        List<ItemSketch> siblings = new ArrayList<>(items);
        item.ifPresent(siblings::remove);
        Optional<CursorTarget> target = item.isPresent()
                ? targetIn(item.get(), text, offset)
                : Optional.of(new OnItemName(WordSketch.emptyAt(offset), /* isAlone= */ true));
        return target.map(found -> new EditorCursor(blocks, siblings, found));
    }

    /** Returns whether the cursor is where another item can follow a field: <code>port { target = 80 | }</code>. */
    private static boolean isBehindInOneLineBlock(ItemSketch item, BlockSketch block, String text, int offset) {
        return item instanceof FieldSketch field
                && text.lastIndexOf('\n', field.name().start()) < block.name().start()
                && new ValueScanner(text, field, offset).isBehindValue();
    }

    private static boolean isInComment(String text, Token comment, int offset) {
        // The cursor at the end of a comment is still inside it, unless a closing delimiter ends the comment.
        boolean isClosed = text.startsWith("/*", comment.start()) && text.startsWith("*/", comment.end() - 2);
        return comment.start() < offset && (offset < comment.end() || (offset == comment.end() && !isClosed));
    }

    private static Optional<ItemSketch> itemAt(List<ItemSketch> items, int offset) {
        // Where one item ends and the next starts, the cursor is on the next one's name.
        return items.reversed().stream()
                .filter(item -> item.name().start() <= offset && offset <= item.end())
                .findFirst();
    }

    private static Optional<CursorTarget> targetIn(ItemSketch item, String text, int offset) {
        if (item.name().touches(offset)) {
            boolean isAlone = item instanceof BlockSketch block
                    && block.labels().isEmpty()
                    && block.bodyStart().isEmpty();
            return Optional.of(new OnItemName(item.name(), isAlone));
        }
        return switch (item) {
            case FieldSketch field -> new ValueScanner(text, field, offset).target();
            case BlockSketch block -> labelAt(block, text, offset);
        };
    }

    private static Optional<CursorTarget> labelAt(BlockSketch block, String text, int offset) {
        if (block.labels().isEmpty()) {
            boolean isInHeader = offset < block.bodyStart().orElse(Integer.MAX_VALUE);
            return isInHeader
                    ? Optional.of(new OnLabel(WordSketch.emptyAt(offset), block, /* isQuoted= */ false))
                    : Optional.empty();
        }
        WordSketch label = block.labels().getFirst();
        boolean isQuoted = text.charAt(label.start() - 1) == '"';
        return label.touches(offset) ? Optional.of(new OnLabel(label, block, isQuoted)) : Optional.empty();
    }
}
