package io.skep.plans.hcl.codec;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Writes the blocks of RFC 1951 for {@link GoGzip}, each in the smallest of its three forms. */
final class DeflateWriter {

    /** One byte as it is, or a repetition of the bytes at a distance. */
    record Step(int length, int distance) {
        static final Step LITERAL = new Step(1, 0);
    }

    /** A symbol, and the bits after it that select a number in its range. */
    private record Symbol(int number, boolean isDistance, int extra, int extraBits) {
        static Symbol plain(int number) {
            return new Symbol(number, false, 0, 0);
        }
    }

    private static final int END_OF_BLOCK = 256;
    private static final int LITERAL_SYMBOLS = 286;
    private static final int DISTANCE_SYMBOLS = 30;
    private static final int MAX_STORED = 0xffff;
    private static final int[] HEADER_ORDER = {16, 17, 18, 0, 8, 7, 9, 6, 10, 5, 11, 4, 12, 3, 13, 2, 14, 1, 15};
    private static final HuffmanCode FIXED_LITERALS = new HuffmanCode(IntStream.range(0, 288)
            .map(symbol -> symbol < 144 || symbol >= 280 ? 8 : symbol < 256 ? 9 : 7)
            .toArray());
    private static final HuffmanCode FIXED_DISTANCES =
            new HuffmanCode(IntStream.range(0, DISTANCE_SYMBOLS).map(_ -> 5).toArray());

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private long pending;
    private int pendingBits;

    void writeBlock(byte[] content, List<Step> steps) {
        List<Symbol> symbols = symbolsOf(content, steps);
        int[] literalCounts = count(symbols, false, LITERAL_SYMBOLS);
        int[] distanceCounts = count(symbols, true, DISTANCE_SYMBOLS);
        if (Arrays.stream(distanceCounts).sum() == 0) {
            distanceCounts[0] = 1; // A header cannot describe an empty code.
        }
        HuffmanCode literals = HuffmanCode.shortest(literalCounts, 15);
        HuffmanCode distances = HuffmanCode.shortest(distanceCounts, 15);
        DeflateWriter header = new DeflateWriter();
        header.writeCodes(literals, distances);
        int fixedSize = FIXED_LITERALS.size(literalCounts) + FIXED_DISTANCES.size(distanceCounts);
        int dynamicSize = header.size() + literals.size(literalCounts) + distances.size(distanceCounts);
        int commonSize = 3 + symbols.stream().mapToInt(Symbol::extraBits).sum();
        if (content.length <= MAX_STORED && (content.length + 5) * 8 < commonSize + Math.min(fixedSize, dynamicSize)) {
            writeStored(content, false);
        } else if (dynamicSize < fixedSize) {
            writeBits(0b100, 3);
            writeCodes(literals, distances);
            symbols.forEach(symbol -> write(symbol, symbol.isDistance() ? distances : literals));
        } else {
            writeBits(0b010, 3);
            symbols.forEach(symbol -> write(symbol, symbol.isDistance() ? FIXED_DISTANCES : FIXED_LITERALS));
        }
    }

    void writeStored(byte[] content, boolean isLast) {
        writeBits(isLast ? 1 : 0, 3);
        writeBits(0, (8 - pendingBits) % 8);
        writeBits(content.length, 16);
        writeBits(~content.length, 16);
        writeBytes(content);
    }

    /** Writes bytes, which must start at a byte boundary. */
    void writeBytes(byte[] bytes) {
        out.writeBytes(bytes);
    }

    /** Writes the lowest bits of a number. */
    void writeBits(int value, int count) {
        pending |= (value & ((1L << count) - 1)) << pendingBits;
        for (pendingBits += count; pendingBits >= 8; pendingBits -= 8) {
            out.write((int) pending);
            pending >>>= 8;
        }
    }

    byte[] toBytes() {
        return out.toByteArray();
    }

    private int size() {
        return out.size() * 8 + pendingBits;
    }

    private static List<Symbol> symbolsOf(byte[] content, List<Step> steps) {
        List<Symbol> symbols = new ArrayList<>();
        int position = 0;
        for (Step step : steps) {
            if (step.equals(Step.LITERAL)) {
                symbols.add(Symbol.plain(Byte.toUnsignedInt(content[position])));
            } else {
                symbols.add(step.length() == 258 ? Symbol.plain(285) : ranged(step.length() - 3, false));
                symbols.add(ranged(step.distance() - 1, true));
            }
            position += step.length();
        }
        symbols.add(Symbol.plain(END_OF_BLOCK));
        return symbols;
    }

    /** The ranges of the symbols double with every second one for distances, and with every fourth for lengths. */
    private static Symbol ranged(int value, boolean isDistance) {
        int step = isDistance ? 1 : 2;
        int extraBits = Math.max(0, 31 - Integer.numberOfLeadingZeros(value) - step);
        int first = isDistance ? 0 : END_OF_BLOCK + 1;
        return new Symbol(first + (extraBits << step) + (value >> extraBits), isDistance, value, extraBits);
    }

    private static int[] count(List<Symbol> symbols, boolean isDistance, int size) {
        int[] counts = new int[size];
        symbols.stream()
                .filter(symbol -> symbol.isDistance() == isDistance)
                .forEach(symbol -> counts[symbol.number()]++);
        return counts;
    }

    private void writeCodes(HuffmanCode literals, HuffmanCode distances) {
        int[] literalLengths = literals.usedLengths();
        int[] distanceLengths = distances.usedLengths();
        List<Symbol> runs = runsOf(IntStream.concat(Arrays.stream(literalLengths), Arrays.stream(distanceLengths))
                .toArray());
        HuffmanCode code = HuffmanCode.shortest(count(runs, false, HEADER_ORDER.length), 7);
        int listed = HEADER_ORDER.length;
        while (listed > 4 && code.length(HEADER_ORDER[listed - 1]) == 0) {
            listed--;
        }
        writeBits(literalLengths.length - 257, 5);
        writeBits(distanceLengths.length - 1, 5);
        writeBits(listed - 4, 4);
        Arrays.stream(HEADER_ORDER, 0, listed).forEach(symbol -> writeBits(code.length(symbol), 3));
        runs.forEach(run -> write(run, code));
    }

    /** The symbol 16 repeats the previous length, and 17 and 18 stand for runs of zeros. */
    private static List<Symbol> runsOf(int[] lengths) {
        List<Symbol> runs = new ArrayList<>();
        int index = 0;
        while (index < lengths.length) {
            int length = lengths[index];
            int longest = length == 0 ? 138 : index > 0 && lengths[index - 1] == length ? 6 : 1;
            int run = 1;
            while (run < longest && index + run < lengths.length && lengths[index + run] == length) {
                run++;
            }
            if (run < 3) {
                run = 1;
                runs.add(Symbol.plain(length));
            } else if (length > 0) {
                runs.add(new Symbol(16, false, run - 3, 2));
            } else {
                runs.add(run < 11 ? new Symbol(17, false, run - 3, 3) : new Symbol(18, false, run - 11, 7));
            }
            index += run;
        }
        return runs;
    }

    private void write(Symbol symbol, HuffmanCode code) {
        writeBits(code.bits(symbol.number()), code.length(symbol.number()));
        writeBits(symbol.extra(), symbol.extraBits());
    }
}
