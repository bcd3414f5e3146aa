package io.skep.cli.lsp.assist.sketch;

/** A name, or the content of a string without its quotes, with its offsets in the file. */
public record WordSketch(String text, int start, int end) {
    /** Returns the word that is yet to be typed at an offset. */
    static WordSketch emptyAt(int offset) {
        return new WordSketch("", offset, offset);
    }

    /** Returns whether a cursor is in the word or at either end of it. */
    boolean touches(int offset) {
        return start <= offset && offset <= end;
    }
}
