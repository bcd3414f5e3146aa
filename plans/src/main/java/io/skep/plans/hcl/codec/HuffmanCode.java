package io.skep.plans.hcl.codec;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A canonical prefix code, as in section 3.2.2 of RFC 1951. */
final class HuffmanCode {
    private final int[] lengths;
    private final int[] codes;

    /** Creates the code in which each symbol has the given length. A symbol of length 0 is unused. */
    HuffmanCode(int[] lengths) {
        this.lengths = lengths.clone();
        this.codes = new int[lengths.length];
        int next = 0;
        for (int length = 1; length <= 15; length++) {
            for (int symbol = 0; symbol < lengths.length; symbol++) {
                if (lengths[symbol] == length) {
                    codes[symbol] = Integer.reverse(next++) >>> (Integer.SIZE - length);
                }
            }
            next <<= 1;
        }
    }

    private record Bundle(long weight, List<Integer> symbols) {
        Bundle plus(Bundle other) {
            return new Bundle(
                    weight + other.weight,
                    Stream.concat(symbols.stream(), other.symbols.stream()).toList());
        }
    }

    /** Finds the shortest code by the package-merge algorithm. Among equals, it chooses the one that Go does. */
    static HuffmanCode shortest(int[] counts, int maxLength) {
        List<Bundle> singles = IntStream.range(0, counts.length)
                .filter(symbol -> counts[symbol] > 0)
                .mapToObj(symbol -> new Bundle(counts[symbol], List.of(symbol)))
                .toList();
        List<Bundle> level = List.of();
        for (int depth = 0; depth < maxLength; depth++) {
            List<Bundle> next = new ArrayList<>();
            for (int index = 1; index < level.size(); index += 2) {
                next.add(level.get(index - 1).plus(level.get(index)));
            }
            next.addAll(singles);
            next.sort(Comparator.comparingLong(Bundle::weight));
            level = next;
        }
        int[] lengths = new int[counts.length];
        level.stream()
                .limit(Math.max(1, 2L * singles.size() - 2))
                .flatMap(bundle -> bundle.symbols().stream())
                .forEach(symbol -> lengths[symbol]++);
        return new HuffmanCode(lengths);
    }

    int length(int symbol) {
        return lengths[symbol];
    }

    /** Returns a symbol's bits, with the first one in the lowest place. */
    int bits(int symbol) {
        return codes[symbol];
    }

    /** Returns the lengths up to the last symbol that is used. */
    int[] usedLengths() {
        int end = lengths.length;
        while (lengths[end - 1] == 0) {
            end--;
        }
        return Arrays.copyOf(lengths, end);
    }

    /** Returns the number of bits that symbols with these counts take. */
    int size(int[] counts) {
        return IntStream.range(0, counts.length)
                .map(symbol -> counts[symbol] * lengths[symbol])
                .sum();
    }
}
