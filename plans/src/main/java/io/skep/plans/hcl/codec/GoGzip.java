package io.skep.plans.hcl.codec;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32;

/**
 * Compresses to the bytes of Terraform's {@code base64gzip}, which are those of Go's default level. zlib's differ at every
 * setting, because it also uses repetitions of three bytes and breaks ties otherwise. Every constant affects the result.
 */
public final class GoGzip {
    private static final int WINDOW = 1 << 15;
    private static final int HASH_BITS = 17;
    private static final int MIN_LENGTH = 4;
    private static final int MAX_LENGTH = 258;
    private static final int MAX_DISTANCE_OF_SHORTEST = 4096;
    private static final int LENGTH_THAT_ENDS_SEARCH = 128;
    private static final int LENGTH_TAKEN_AT_ONCE = 16;
    private static final int MAX_CANDIDATES = 128;
    private static final int STEPS_PER_BLOCK = 1 << 14;

    private final byte[] data;

    /** For each position, the nearest earlier one whose next four bytes have the same hash, or -1. */
    private final int[] earlier;

    /** Go keeps two windows of input, and drops the older one when it nears their end. */
    private int firstKept;

    private GoGzip(byte[] data) {
        this.data = data;
        this.earlier = new int[data.length];
        int[] latest = new int[1 << HASH_BITS];
        Arrays.fill(latest, -1);
        int fourBytes = 0;
        for (int end = 0; end < data.length; end++) {
            fourBytes = (fourBytes << 8) | Byte.toUnsignedInt(data[end]);
            int start = end + 1 - MIN_LENGTH;
            if (start >= 0) {
                int hash = (fourBytes * 0x1e35a7bd) >>> (Integer.SIZE - HASH_BITS);
                earlier[start] = latest[hash];
                latest[hash] = start;
            }
        }
    }

    public static byte[] compress(byte[] data) {
        DeflateWriter out = new DeflateWriter();
        out.writeBytes(new byte[] {0x1f, (byte) 0x8b, 8, 0, 0, 0, 0, 0, 0, (byte) 0xff});
        new GoGzip(data).writeBlocks(out);
        // Terraform flushes the stream before it closes it, and each adds an empty block.
        out.writeStored(new byte[0], false);
        out.writeStored(new byte[0], true);
        CRC32 checksum = new CRC32();
        checksum.update(data);
        out.writeBits((int) checksum.getValue(), Integer.SIZE);
        out.writeBits(data.length, Integer.SIZE);
        return out.toBytes();
    }

    private void writeBlocks(DeflateWriter out) {
        List<DeflateWriter.Step> steps = new ArrayList<>();
        int blockStart = 0;
        int position = 0;
        while (position < data.length) {
            DeflateWriter.Step step = longestRepetition(position);
            if (step.length() < LENGTH_TAKEN_AT_ONCE
                    && longestRepetition(position + 1).length() > step.length()) {
                step = DeflateWriter.Step.LITERAL;
            }
            steps.add(step);
            position += step.length();
            if (steps.size() == STEPS_PER_BLOCK || position == data.length) {
                out.writeBlock(Arrays.copyOfRange(data, blockStart, position), steps);
                steps.clear();
                blockStart = position;
            }
        }
    }

    private DeflateWriter.Step longestRepetition(int position) {
        int keptEnd = firstKept + 2 * WINDOW;
        if (keptEnd < data.length && keptEnd - position < MIN_LENGTH + MAX_LENGTH) {
            firstKept += WINDOW;
        }
        DeflateWriter.Step best = DeflateWriter.Step.LITERAL;
        int limit = Math.min(MAX_LENGTH, data.length - position);
        int first = Math.max(firstKept, position - WINDOW);
        int candidate = limit < MIN_LENGTH ? -1 : earlier[position];
        for (int tried = 0;
                tried < MAX_CANDIDATES && candidate >= first && best.length() < LENGTH_THAT_ENDS_SEARCH;
                tried++) {
            int mismatch = Arrays.mismatch(data, candidate, candidate + limit, data, position, position + limit);
            int length = mismatch < 0 ? limit : mismatch;
            int distance = position - candidate;
            if (length > best.length()
                    && length >= (distance <= MAX_DISTANCE_OF_SHORTEST ? MIN_LENGTH : MIN_LENGTH + 1)) {
                best = new DeflateWriter.Step(length, distance);
            }
            candidate = earlier[candidate];
        }
        return best;
    }
}
