package io.skep.cli.context;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/** Suggests the name that the user probably meant after a typo. */
public final class Suggestions {
    private Suggestions() {}

    /**
     * Returns the candidate with the smallest edit distance (substitutions, insertions, deletions and transpositions),
     * or empty if none is close.
     */
    public static Optional<String> to(String typed, Collection<String> known) {
        int furthest = Math.max(1, typed.length() / 3);
        return known.stream()
                .filter(word -> distance(typed, word) <= furthest)
                .min(Comparator.comparingInt(word -> distance(typed, word)));
    }

    private static int distance(String from, String to) {
        int[][] cost = new int[from.length() + 1][to.length() + 1];
        for (int i = 0; i <= from.length(); i++) {
            for (int j = 0; j <= to.length(); j++) {
                cost[i][j] = i == 0 || j == 0 ? i + j : cheapest(cost, from, to, i, j);
            }
        }
        return cost[from.length()][to.length()];
    }

    private static int cheapest(int[][] cost, String from, String to, int i, int j) {
        boolean same = from.charAt(i - 1) == to.charAt(j - 1);
        int best = cost[i - 1][j - 1] + (same ? 0 : 1);
        best = Math.min(best, 1 + Math.min(cost[i - 1][j], cost[i][j - 1]));
        boolean swapped =
                i > 1 && j > 1 && from.charAt(i - 1) == to.charAt(j - 2) && from.charAt(i - 2) == to.charAt(j - 1);
        return swapped ? Math.min(best, cost[i - 2][j - 2] + 1) : best;
    }
}
