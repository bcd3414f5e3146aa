package io.skep.cli.view.diff;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/** Computes a minimal diff between two sequences, such as the lines of two strings or the elements of two lists. */
final class SequenceDiff {
    private SequenceDiff() {}

    /** Returns the lines of a string as unchanged rows. */
    static List<DiffRow> unchanged(String text) {
        return text.lines().<DiffRow>map(line -> new DiffRow.Line(" ", line)).toList();
    }

    /** Returns the line-by-line diff of two strings. */
    static List<DiffRow> lines(String before, String after) {
        return of(before.lines().toList(), after.lines().toList(), DiffRow.Line::new);
    }

    /**
     * Returns the diff of two sequences. {@code rowFactory} receives each element with its symbol, which is a space if
     * the element is unchanged.
     */
    static <T> List<DiffRow> of(List<T> before, List<T> after, BiFunction<String, T, DiffRow> rowFactory) {
        int[][] common = commonLengths(before, after);
        List<DiffRow> rows = new ArrayList<>();
        int beforeIndex = 0;
        int afterIndex = 0;
        while (beforeIndex < before.size() || afterIndex < after.size()) {
            if (beforeIndex < before.size()
                    && afterIndex < after.size()
                    && before.get(beforeIndex).equals(after.get(afterIndex))) {
                rows.add(rowFactory.apply(" ", after.get(afterIndex)));
                beforeIndex++;
                afterIndex++;
            } else if (beforeIndex < before.size()
                    && (afterIndex == after.size()
                            || common[beforeIndex + 1][afterIndex] >= common[beforeIndex][afterIndex + 1])) {
                rows.add(rowFactory.apply("-", before.get(beforeIndex++)));
            } else {
                rows.add(rowFactory.apply("+", after.get(afterIndex++)));
            }
        }
        return rows;
    }

    /** Returns the length of the longest common subsequence for each pair of suffixes. */
    private static <T> int[][] commonLengths(List<T> before, List<T> after) {
        int[][] common = new int[before.size() + 1][after.size() + 1];
        for (int beforeIndex = before.size() - 1; beforeIndex >= 0; beforeIndex--) {
            for (int afterIndex = after.size() - 1; afterIndex >= 0; afterIndex--) {
                common[beforeIndex][afterIndex] = before.get(beforeIndex).equals(after.get(afterIndex))
                        ? common[beforeIndex + 1][afterIndex + 1] + 1
                        : Math.max(common[beforeIndex + 1][afterIndex], common[beforeIndex][afterIndex + 1]);
            }
        }
        return common;
    }
}
