package io.skep.plans.text;

/**
 * A position in a source file, as an editor shows it. Created by {@link SourceFile#position}.
 *
 * @param line the 1-based line
 * @param column the 1-based column in grapheme clusters (user-perceived characters); a tab counts as one
 * @param offset the 0-based {@code char} offset in {@link SourceFile#text}, suitable for {@code text.substring}
 */
public record SourcePosition(int line, int column, int offset) implements Comparable<SourcePosition> {
    /** The first position of any file. */
    public static final SourcePosition START = new SourcePosition(1, 1, 0);

    /** Compares positions by offset. The result is meaningless for positions in different files. */
    @Override
    public int compareTo(SourcePosition other) {
        return Integer.compare(offset, other.offset);
    }
}
