package io.skep.swarm.node.verify;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * Finds the largest number of {@link Span}s that can be under way at once.
 *
 * <p>For example, c follows both a and b, and a and b are not ordered. The spans can be divided into the sequences (a,
 * c) and (b), and no fewer. So at most two are under way at once. By Dilworth's theorem, the smallest number of
 * sequences always equals the largest number of spans that can be under way at once.
 *
 * <p>To find the fewest sequences, each span starts as a sequence of its own. Every span that can be appended to a
 * predecessor with no successor yet saves one sequence. That is a maximum bipartite matching, found with augmenting
 * paths.
 */
final class Concurrency {

    private static final int NONE = -1;

    private final List<Span> spans;
    /** For each span, the index of the next span in its sequence, or {@link #NONE}. */
    private final int[] successors;

    private Concurrency(List<Span> spans) {
        this.spans = spans;
        this.successors = new int[spans.size()];
        Arrays.fill(successors, NONE);
    }

    static int of(List<Span> spans) {
        Concurrency matching = new Concurrency(spans);
        int sequences = spans.size();
        for (int span = 0; span < spans.size(); span++) {
            if (matching.findPredecessor(span, new BitSet())) {
                sequences--;
            }
        }
        return sequences;
    }

    /**
     * Appends a span to a predecessor, and returns whether that succeeded. If all its predecessors are taken, it tries
     * to free one by moving that predecessor's successor elsewhere.
     *
     * @param tried the predecessors that this search has already tried to free
     */
    private boolean findPredecessor(int span, BitSet tried) {
        for (int other = spans.size() - 1; other >= 0; other--) {
            if (successors[other] == NONE && spans.get(span).follows(spans.get(other))) {
                successors[other] = span;
                return true;
            }
        }
        for (int other = tried.nextClearBit(0); other < spans.size(); other = tried.nextClearBit(other + 1)) {
            if (spans.get(span).follows(spans.get(other))) {
                tried.set(other);
                if (findPredecessor(successors[other], tried)) {
                    successors[other] = span;
                    return true;
                }
            }
        }
        return false;
    }
}
