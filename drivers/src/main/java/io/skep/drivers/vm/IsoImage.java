package io.skep.drivers.vm;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Builds a labeled CD-ROM image with a few files in its root directory. The format is ISO 9660 (ECMA-119), except that
 * file names are kept unchanged, including lowercase letters. Every system reads such names, and cloud-init requires
 * them. The same files always produce the same bytes.
 */
public final class IsoImage {

    private static final int SECTOR_SIZE = 2048;
    private static final int DESCRIPTOR_SECTOR = 16;
    private static final int PATH_TABLE_SECTOR = 18;
    private static final int ROOT_SECTOR = 20;
    private static final int FIRST_FILE_SECTOR = 21;
    private static final byte DIRECTORY_FLAG = 2;

    private final String label;
    private final SortedMap<String, byte[]> files = new TreeMap<>();

    /** Creates an empty image. The label must have at most 32 characters. */
    public IsoImage(String label) {
        this.label = label;
    }

    /** Adds a file. All directory records must fit in one sector, which allows about thirty files. */
    public IsoImage addFile(String name, String content) {
        files.put(name, content.getBytes(StandardCharsets.UTF_8));
        return this;
    }

    /** Returns the finished image. */
    public byte[] toBytes() {
        int sectors = FIRST_FILE_SECTOR
                + files.values().stream().mapToInt(IsoImage::sectorsOf).sum();
        ByteBuffer image = ByteBuffer.allocate(sectors * SECTOR_SIZE);
        writeVolumeDescriptor(atSector(image, DESCRIPTOR_SECTOR), sectors);
        atSector(image, DESCRIPTOR_SECTOR + 1)
                .put((byte) 255)
                .put(ascii("CD001"))
                .put((byte) 1);
        writePathTable(atSector(image, PATH_TABLE_SECTOR), ByteOrder.LITTLE_ENDIAN);
        writePathTable(atSector(image, PATH_TABLE_SECTOR + 1), ByteOrder.BIG_ENDIAN);
        ByteBuffer root = atSector(image, ROOT_SECTOR);
        root.put(directoryRecord(new byte[] {0}, ROOT_SECTOR, SECTOR_SIZE, DIRECTORY_FLAG))
                .put(directoryRecord(new byte[] {1}, ROOT_SECTOR, SECTOR_SIZE, DIRECTORY_FLAG));
        int nextSector = FIRST_FILE_SECTOR;
        for (var file : files.entrySet()) {
            byte[] content = file.getValue();
            root.put(directoryRecord(ascii(file.getKey()), nextSector, content.length, (byte) 0));
            atSector(image, nextSector).put(content);
            nextSector += sectorsOf(content);
        }
        return image.array();
    }

    private void writeVolumeDescriptor(ByteBuffer out, int sectors) {
        out.put((byte) 1).put(ascii("CD001")).put((byte) 1).put((byte) 0);
        out.put(padded("", 32)).put(padded(label, 32)).position(out.position() + 8);
        putBothEndian(out, sectors).position(out.position() + 32);
        putBothEndian(out, (short) 1);
        putBothEndian(out, (short) 1);
        putBothEndian(out, (short) SECTOR_SIZE);
        putBothEndian(out, pathTableSize());
        out.order(ByteOrder.LITTLE_ENDIAN).putInt(PATH_TABLE_SECTOR).putInt(0);
        out.order(ByteOrder.BIG_ENDIAN).putInt(PATH_TABLE_SECTOR + 1).putInt(0);
        out.put(directoryRecord(new byte[] {0}, ROOT_SECTOR, SECTOR_SIZE, DIRECTORY_FLAG));
        // Leave the volume set, publisher, preparer, application and three file identifiers blank.
        out.put(padded("", 4 * 128 + 3 * 37));
        for (int date = 0; date < 4; date++) {
            out.put(ascii("0".repeat(16))).put((byte) 0);
        }
        out.put((byte) 1);
    }

    private static int pathTableSize() {
        return 10;
    }

    private static void writePathTable(ByteBuffer out, ByteOrder order) {
        out.order(order).put((byte) 1).put((byte) 0).putInt(ROOT_SECTOR).putShort((short) 1);
    }

    /** Returns the directory record of a file or directory. */
    private static byte[] directoryRecord(byte[] name, int sector, int size, byte flags) {
        int length = 33 + name.length + (name.length + 1) % 2;
        ByteBuffer out = ByteBuffer.allocate(length);
        out.put((byte) length).put((byte) 0);
        putBothEndian(out, sector);
        putBothEndian(out, size);
        // Use the fixed date 2000-01-01, so that the image is reproducible.
        out.put(new byte[] {100, 1, 1, 0, 0, 0, 0});
        out.put(flags).put((byte) 0).put((byte) 0);
        putBothEndian(out, (short) 1);
        out.put((byte) name.length).put(name);
        return out.array();
    }

    private static ByteBuffer putBothEndian(ByteBuffer out, int number) {
        return out.order(ByteOrder.LITTLE_ENDIAN)
                .putInt(number)
                .order(ByteOrder.BIG_ENDIAN)
                .putInt(number);
    }

    private static void putBothEndian(ByteBuffer out, short number) {
        out.order(ByteOrder.LITTLE_ENDIAN)
                .putShort(number)
                .order(ByteOrder.BIG_ENDIAN)
                .putShort(number);
    }

    private static ByteBuffer atSector(ByteBuffer image, int sector) {
        return image.duplicate().position(sector * SECTOR_SIZE);
    }

    private static int sectorsOf(byte[] content) {
        return (content.length + SECTOR_SIZE - 1) / SECTOR_SIZE;
    }

    private static byte[] padded(String text, int length) {
        byte[] bytes = Arrays.copyOf(ascii(text), length);
        Arrays.fill(bytes, text.length(), length, (byte) ' ');
        return bytes;
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
