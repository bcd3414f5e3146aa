package io.skep.cli.terminal;

/** Measures text without control characters in a terminal's cells: an ideograph or an emoji takes two, and an accent none. */
public final class TextCells {
    private static final String ELLIPSIS = "...";

    private TextCells() {}

    public static int count(String text) {
        return text.codePoints().map(TextCells::cellsOf).sum();
    }

    /** Returns the text if it fits, and otherwise its start and an ellipsis. */
    public static String clip(String text, int cells) {
        if (count(text) <= cells) {
            return text;
        }
        String ending = cells > ELLIPSIS.length() ? ELLIPSIS : "";
        StringBuilder start = new StringBuilder();
        int free = cells - ending.length();
        for (int codePoint : text.codePoints().toArray()) {
            free -= cellsOf(codePoint);
            if (free < 0) {
                break;
            }
            start.appendCodePoint(codePoint);
        }
        return start + ending;
    }

    /** Appends spaces to a text that is narrower than the given cells. */
    public static String pad(String text, int cells) {
        return text + " ".repeat(Math.max(0, cells - count(text)));
    }

    private static int cellsOf(int codePoint) {
        return switch (Character.getType(codePoint)) {
            case Character.NON_SPACING_MARK, Character.ENCLOSING_MARK, Character.FORMAT -> 0;
            default -> isWide(codePoint) ? 2 : 1;
        };
    }

    private static boolean isWide(int codePoint) {
        boolean isHangul = (codePoint >= 0x1100 && codePoint <= 0x115f) || (codePoint >= 0xac00 && codePoint <= 0xd7a3);
        boolean isChineseOrJapanese =
                (codePoint >= 0x2e80 && codePoint <= 0xa4cf) || Character.isIdeographic(codePoint);
        boolean isFullWidthForm =
                (codePoint >= 0xff01 && codePoint <= 0xff60) || (codePoint >= 0xffe0 && codePoint <= 0xffe6);
        return isHangul || isChineseOrJapanese || isFullWidthForm || Character.isEmojiPresentation(codePoint);
    }
}
