package io.skep.plans.hcl.diagnostic;

/**
 * Computes how many terminal columns a {@code char} occupies. Each half of a surrogate pair counts as one of the pair's
 * two columns.
 */
final class TerminalWidth {
    private TerminalWidth() {}

    static String spacesFor(char c) {
        return switch (Character.getType(c)) {
            case Character.NON_SPACING_MARK, Character.ENCLOSING_MARK, Character.FORMAT -> "";
            default -> isWide(c) ? "  " : " ";
        };
    }

    /** Returns whether the character is East Asian or full-width, approximating Unicode's East Asian Width property. */
    private static boolean isWide(char c) {
        return (c >= 0x1100 && c <= 0x115F)
                || (c >= 0x2E80 && c <= 0xA4CF)
                || (c >= 0xAC00 && c <= 0xD7A3)
                || (c >= 0xF900 && c <= 0xFAFF)
                || (c >= 0xFE30 && c <= 0xFE4F)
                || (c >= 0xFF00 && c <= 0xFF60)
                || (c >= 0xFFE0 && c <= 0xFFE6);
    }
}
