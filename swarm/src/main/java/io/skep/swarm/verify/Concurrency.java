package io.skep.swarm.verify;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * Finds how many spans can be under way at once. By Dilworth's theorem, that is the least number of sequences into which they can be
 * divided. Each span that is given a predecessor of its own saves one sequence, so this is a maximum matching.
 */
final class Concurrency {

    private static final int NONE = -1;

    private final List<Span> spans;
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

    /** Takes a free predecessor, or else one whose successor can find another. */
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
