package io.skep.plans.hcl.data;

/** Converts code point indexes, which the YAML parser reports, to {@code char} offsets. */
public final class CodePoints {
    private final int length;
    /**
     * The {@code char} offset of each code point. Empty if the text has no surrogate pairs, because indexes and offsets
     * are then equal.
     */
    private final int[] offsets;

    public CodePoints(String text) {
        this.length = text.length();
        this.offsets = text.chars().anyMatch(c -> Character.isSurrogate((char) c)) ? computeOffsets(text) : new int[0];
    }

    public int charOffset(int codePointIndex) {
        if (offsets.length == 0) {
            return Math.min(codePointIndex, length);
        }
        return codePointIndex < offsets.length ? offsets[codePointIndex] : length;
    }

    private static int[] computeOffsets(String text) {
        int[] offsets = new int[text.codePointCount(0, text.length())];
        int offset = 0;
        for (int index = 0; index < offsets.length; index++) {
            offsets[index] = offset;
            offset += Character.charCount(text.codePointAt(offset));
        }
        return offsets;
    }
}
