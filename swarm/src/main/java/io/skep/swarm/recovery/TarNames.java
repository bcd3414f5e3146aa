package io.skep.swarm.recovery;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;

/**
 * Lists the entry names of a gzip-compressed tar archive. It reads 512-byte POSIX ustar headers, which GNU tar also
 * writes.
 */
final class TarNames {

    private static final int BLOCK = 512;
    private static final int NAME = 100;
    private static final int SIZE_AT = 124;
    private static final int SIZE = 12;

    private TarNames() {}

    /** Returns the entry names. Reads the archive to its end, so that the gzip checksum is verified too. */
    static List<String> in(byte[] archive) throws IOException {
        List<String> names = new ArrayList<>();
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(archive))) {
            boolean ended = false;
            for (byte[] header = in.readNBytes(BLOCK); header.length > 0; header = in.readNBytes(BLOCK)) {
                if (header.length < BLOCK) {
                    throw new EOFException("a tar header is truncated");
                }
                if (header[0] == 0) {
                    ended = true;
                    continue;
                }
                names.add(text(header, 0, NAME));
                long size = Long.parseLong("0" + text(header, SIZE_AT, SIZE).strip(), 8);
                in.skipNBytes((size + BLOCK - 1) / BLOCK * BLOCK);
            }
            if (!ended) {
                throw new EOFException("the end-of-archive marker is missing");
            }
        }
        return names;
    }

    private static String text(byte[] header, int start, int length) {
        int end = start;
        while (end < start + length && header[end] != 0) {
            end++;
        }
        return new String(header, start, end - start, StandardCharsets.UTF_8);
    }
}
