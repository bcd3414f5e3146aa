package io.skep.plans.hcl.lexer;

import io.skep.plans.text.SourceFile;
import io.skep.plans.text.SourceRange;

/**
 * A text to parse and where its characters stand in the file the user wrote. The two differ where HCL is found inside another syntax,
 * for instance a template in a YAML string.
 *
 * @param text what is parsed
 * @param places the range in the file for offsets in {@code text}
 */
public record SourceFragment(String text, Places places) {
    /** Finds the range in the file of what stands between two offsets in the text. */
    @FunctionalInterface
    public interface Places {
        SourceRange range(int start, int end);
    }

    /** The whole of a file. */
    public static SourceFragment of(SourceFile source) {
        return new SourceFragment(source.text(), source::range);
    }

    /** The part of a file between two offsets. */
    public static SourceFragment of(SourceFile source, int start, int end) {
        return new SourceFragment(
                source.text().substring(start, end), (first, last) -> source.range(start + first, start + last));
    }

    SourceRange range(int start, int end) {
        return places.range(start, end);
    }
}
