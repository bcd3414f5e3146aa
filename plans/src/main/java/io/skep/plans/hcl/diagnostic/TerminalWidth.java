package io.skep.plans.hcl.diagnostic;

/**
 * Computes how many terminal columns a {@code char} occupies. Each half of a surrogate pair counts as one of the pair's
 * two columns.
 */
final class TerminalWidth {
    private TerminalWidth() {}

    static String blanks(char each) {
        return switch (Character.getType(each)) {
            case Character.NON_SPACING_MARK, Character.ENCLOSING_MARK, Character.FORMAT -> "";
            default -> isWide(each) ? "  " : " ";
        };
    }

    /** Returns whether the character is East Asian or full-width, approximating Unicode's East Asian Width property. */
    private static boolean isWide(char each) {
        return (each >= 0x1100 && each <= 0x115F)
                || (each >= 0x2E80 && each <= 0xA4CF)
                || (each >= 0xAC00 && each <= 0xD7A3)
                || (each >= 0xF900 && each <= 0xFAFF)
                || (each >= 0xFE30 && each <= 0xFE4F)
                || (each >= 0xFF00 && each <= 0xFF60)
                || (each >= 0xFFE0 && each <= 0xFFE6);
    }
}
