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

    private static final int BLOCK_SIZE = 512;
    private static final int NAME_LENGTH = 100;
    private static final int SIZE_OFFSET = 124;
    private static final int SIZE_LENGTH = 12;

    private TarNames() {}

    /** Returns the entry names. Reads the archive to its end, so that the gzip checksum is verified too. */
    static List<String> list(byte[] archive) throws IOException {
        List<String> names = new ArrayList<>();
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(archive))) {
            boolean sawEndMarker = false;
            for (byte[] header = in.readNBytes(BLOCK_SIZE); header.length > 0; header = in.readNBytes(BLOCK_SIZE)) {
                if (header.length < BLOCK_SIZE) {
                    throw new EOFException("a tar header is truncated");
                }
                if (header[0] == 0) {
                    sawEndMarker = true;
                    continue;
                }
                names.add(readField(header, 0, NAME_LENGTH));
                String octalSize =
                        "0" + readField(header, SIZE_OFFSET, SIZE_LENGTH).strip();
                if (!octalSize.matches("[0-7]+")) {
                    throw new IOException("a tar header is invalid");
                }
                long size = Long.parseLong(octalSize, 8);
                in.skipNBytes((size + BLOCK_SIZE - 1) / BLOCK_SIZE * BLOCK_SIZE);
            }
            if (!sawEndMarker) {
                throw new EOFException("the end-of-archive marker is missing");
            }
        }
        return names;
    }

    private static String readField(byte[] header, int start, int length) {
        int end = start;
        while (end < start + length && header[end] != 0) {
            end++;
        }
        return new String(header, start, end - start, StandardCharsets.UTF_8);
    }
}
