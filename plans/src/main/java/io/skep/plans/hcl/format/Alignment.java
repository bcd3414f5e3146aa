package io.skep.plans.hcl.format;

import java.util.List;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/** Vertically aligns the equals signs, and then the trailing comments, of consecutive lines. */
final class Alignment {
    private Alignment() {}

    static void apply(List<FormatLine> lines) {
        align(lines, FormatLine::assignment, line -> FormatToken.columns(line.lead()));
        align(
                lines,
                FormatLine::comment,
                line -> FormatToken.columns(line.lead()) + FormatToken.columns(line.assignment()));
    }

    private static void align(
            List<FormatLine> lines,
            Function<FormatLine, List<FormatToken>> part,
            ToIntFunction<FormatLine> columnsBefore) {
        int start = 0;
        for (int index = 0; index <= lines.size(); index++) {
            if (index == lines.size() || part.apply(lines.get(index)).isEmpty()) {
                alignGroup(lines.subList(start, index), part, columnsBefore);
                start = index + 1;
            }
        }
    }

    private static void alignGroup(
            List<FormatLine> lines,
            Function<FormatLine, List<FormatToken>> part,
            ToIntFunction<FormatLine> columnsBefore) {
        int widest = lines.stream().mapToInt(columnsBefore).max().orElse(0);
        for (FormatLine line : lines) {
            part.apply(line).getFirst().setSpacesBefore(widest - columnsBefore.applyAsInt(line) + 1);
        }
    }
}
