package io.skep.plans.text.value;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/** Suggests the name that a user most likely meant to type. */
public final class NameSuggester {

    private NameSuggester() {}

    /** Returns a hint such as {@code Did you mean "replicas"?} if a candidate is close to the input. */
    public static Optional<String> hint(String input, Collection<String> candidates) {
        return closest(input, candidates).map(candidate -> "Did you mean \"" + candidate + "\"?");
    }

    /** Returns the candidate closest to the input, or empty if none is close enough. */
    public static Optional<String> closest(String input, Collection<String> candidates) {
        int maxDistance = Math.min(input.length() - 1, Math.max(1, input.length() / 3));
        return candidates.stream()
                .filter(candidate -> Math.abs(candidate.length() - input.length()) <= maxDistance)
                .filter(candidate -> distance(input, candidate) <= maxDistance)
                .min(Comparator.<String>comparingInt(candidate -> distance(input, candidate))
                        .thenComparing(candidate -> candidate));
    }

    /**
     * Returns the case-insensitive edit distance, counting insertions, deletions, substitutions and swaps of adjacent
     * characters.
     */
    static int distance(String left, String right) {
        String from = left.toLowerCase(Locale.ROOT);
        String to = right.toLowerCase(Locale.ROOT);
        int[][] distances = new int[from.length() + 1][to.length() + 1];
        for (int row = 0; row <= from.length(); row++) {
            for (int column = 0; column <= to.length(); column++) {
                distances[row][column] =
                        row == 0 || column == 0 ? row + column : cellDistance(distances, from, to, row, column);
            }
        }
        return distances[from.length()][to.length()];
    }

    private static int cellDistance(int[][] distances, String from, String to, int row, int column) {
        char fromChar = from.charAt(row - 1);
        char toChar = to.charAt(column - 1);
        int minimum = Math.min(distances[row - 1][column], distances[row][column - 1]) + 1;
        minimum = Math.min(minimum, distances[row - 1][column - 1] + (fromChar == toChar ? 0 : 1));
        boolean swapped = row > 1 && column > 1 && fromChar == to.charAt(column - 2) && toChar == from.charAt(row - 2);
        return swapped ? Math.min(minimum, distances[row - 2][column - 2] + 1) : minimum;
    }
}
