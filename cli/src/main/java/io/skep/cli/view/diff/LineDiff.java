package io.skep.cli.view.diff;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/** Computes a minimal diff between two sequences, such as the lines of two strings or the elements of two lists. */
final class LineDiff {
    private LineDiff() {}

    /** Returns the lines of a string as unchanged rows. */
    static List<DiffRow> same(String text) {
        return text.lines().<DiffRow>map(line -> new DiffRow.Line(" ", line)).toList();
    }

    /** Returns the line-by-line diff of two strings. */
    static List<DiffRow> lines(String before, String after) {
        return of(before.lines().toList(), after.lines().toList(), DiffRow.Line::new);
    }

    /**
     * Returns the diff of two sequences. {@code row} receives the symbol of each element, which is a space if the
     * element is unchanged.
     */
    static <T> List<DiffRow> of(List<T> before, List<T> after, BiFunction<String, T, DiffRow> row) {
        int[][] common = commonLengths(before, after);
        List<DiffRow> rows = new ArrayList<>();
        int old = 0;
        int young = 0;
        while (old < before.size() || young < after.size()) {
            if (old < before.size() && young < after.size() && before.get(old).equals(after.get(young))) {
                rows.add(row.apply(" ", after.get(young)));
                old++;
                young++;
            } else if (old < before.size()
                    && (young == after.size() || common[old + 1][young] >= common[old][young + 1])) {
                rows.add(row.apply("-", before.get(old++)));
            } else {
                rows.add(row.apply("+", after.get(young++)));
            }
        }
        return rows;
    }

    /** Returns the length of the longest common subsequence for each pair of suffixes. */
    private static <T> int[][] commonLengths(List<T> before, List<T> after) {
        int[][] common = new int[before.size() + 1][after.size() + 1];
        for (int old = before.size() - 1; old >= 0; old--) {
            for (int young = after.size() - 1; young >= 0; young--) {
                common[old][young] = before.get(old).equals(after.get(young))
                        ? common[old + 1][young + 1] + 1
                        : Math.max(common[old + 1][young], common[old][young + 1]);
            }
        }
        return common;
    }
}
