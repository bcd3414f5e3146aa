package io.skep.drivers.lab;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/**
 * Builds a small in-memory tar archive (POSIX.1-1988 ustar) whose entries are owned by root. It gets files into a
 * container without writing them to disk or putting them on a command line.
 */
final class TarArchive {

    private static final int BLOCK_SIZE = 512;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    /** Adds a directory. {@code path} must not end with a slash. */
    TarArchive addDirectory(String path, int mode) {
        writeHeader(path + "/", mode, 0, '5');
        return this;
    }

    TarArchive addFile(String path, int mode, byte[] content) {
        writeHeader(path, mode, content.length, '0');
        out.writeBytes(content);
        out.writeBytes(new byte[(BLOCK_SIZE - content.length % BLOCK_SIZE) % BLOCK_SIZE]);
        return this;
    }

    /** Returns the finished archive. */
    byte[] toBytes() {
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        archive.writeBytes(out.toByteArray());
        archive.writeBytes(new byte[2 * BLOCK_SIZE]);
        return archive.toByteArray();
    }

    private void writeHeader(String path, int mode, int size, char type) {
        byte[] header = new byte[BLOCK_SIZE];
        put(header, 0, path);
        put(header, 100, octal(mode, 7));
        put(header, 108, octal(0, 7));
        put(header, 116, octal(0, 7));
        put(header, 124, octal(size, 11));
        put(header, 136, octal(System.currentTimeMillis() / 1000, 11));
        put(header, 148, "        ");
        header[156] = (byte) type;
        put(header, 257, "ustar");
        put(header, 263, "00");
        int checksum = 0;
        for (byte headerByte : header) {
            checksum += headerByte & 0xff;
        }
        put(header, 148, octal(checksum, 6) + "\0 ");
        out.writeBytes(header);
    }

    private static void put(byte[] header, int offset, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
        System.arraycopy(bytes, 0, header, offset, bytes.length);
    }

    private static String octal(long number, int digits) {
        return String.format("%0" + digits + "o", number);
    }
}
