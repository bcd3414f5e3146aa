package io.skep.plans.hcl.lexer;

import io.skep.plans.text.SourceFile;
import io.skep.plans.text.SourceRange;

/**
 * Text to parse, with a mapping from its offsets to ranges in the user's file. The offsets differ when HCL is embedded
 * in another syntax, such as a template in a YAML string.
 *
 * @param text the text to parse
 * @param rangeMapper maps offsets in {@code text} to ranges in the file
 */
public record SourceFragment(String text, RangeMapper rangeMapper) {
    /** Maps a start and an end offset in the text to the corresponding range in the file. */
    @FunctionalInterface
    public interface RangeMapper {
        SourceRange range(int start, int end);
    }

    /** Returns a fragment that covers the whole file. */
    public static SourceFragment of(SourceFile source) {
        return new SourceFragment(source.text(), source::range);
    }

    /** Returns a fragment that covers the part of a file between two offsets. */
    public static SourceFragment of(SourceFile source, int start, int end) {
        return new SourceFragment(
                source.text().substring(start, end), (first, last) -> source.range(start + first, start + last));
    }

    SourceRange range(int start, int end) {
        return rangeMapper.range(start, end);
    }
}
