package io.skep.plans.text;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads and decodes the files that users write: UTF-8, or UTF-16 with a byte order mark. Line endings are preserved. */
public final class UserFiles {

    private static final int MAX_MEBIBYTES = 32;
    private static final int MAX_BYTES = MAX_MEBIBYTES << 20;

    private UserFiles() {}

    /** Reads a file or pipe. Fails as soon as it exceeds the size limit. */
    public static byte[] bytes(Path file) throws IOException {
        try (InputStream input = Files.newInputStream(file)) {
            byte[] bytes = input.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new IOException("the file is larger than the limit of " + MAX_MEBIBYTES + " MiB");
            }
            return bytes;
        }
    }

    /** Reads and decodes a text file. */
    public static String text(Path file) throws IOException {
        return decode(bytes(file));
    }

    /** Decodes the content of a file, without its byte order mark. */
    public static String decode(byte[] bytes) throws CharacterCodingException {
        boolean utf16 = startsWith(bytes, 0xFF, 0xFE) || startsWith(bytes, 0xFE, 0xFF);
        Charset charset = utf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
        int start = startsWith(bytes, 0xEF, 0xBB, 0xBF) ? 3 : 0;
        return charset.newDecoder()
                .decode(ByteBuffer.wrap(bytes, start, bytes.length - start))
                .toString();
    }

    private static boolean startsWith(byte[] bytes, int... prefix) {
        for (int index = 0; index < prefix.length; index++) {
            if (index >= bytes.length || Byte.toUnsignedInt(bytes[index]) != prefix[index]) {
                return false;
            }
        }
        return true;
    }
}
