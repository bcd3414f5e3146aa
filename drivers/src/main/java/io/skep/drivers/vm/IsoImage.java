package io.skep.drivers.vm;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A CD-ROM image with a label and some files in its root folder: ISO 9660 as ECMA-119 describes it, except that files keep their names as
 * they are, in small letters too, which every system reads and cloud-init needs. The same files give the same bytes.
 */
public final class IsoImage {

    private static final int SECTOR = 2048;
    private static final int DESCRIPTOR = 16;
    private static final int PATHS = 18;
    private static final int ROOT = 20;
    private static final int FILES = 21;
    private static final byte FOLDER = 2;

    private final String label;
    private final SortedMap<String, byte[]> files = new TreeMap<>();

    /** An image without files; the label has at most 32 letters. */
    public IsoImage(String label) {
        this.label = label;
    }

    /** The same with one more file; all names together fill at most one sector, which is about thirty files. */
    public IsoImage file(String name, String content) {
        files.put(name, content.getBytes(StandardCharsets.UTF_8));
        return this;
    }

    /** The image's bytes. */
    public byte[] bytes() {
        int sectors =
                FILES + files.values().stream().mapToInt(IsoImage::sectorsOf).sum();
        ByteBuffer image = ByteBuffer.allocate(sectors * SECTOR);
        describe(at(image, DESCRIPTOR), sectors);
        at(image, DESCRIPTOR + 1).put((byte) 255).put(ascii("CD001")).put((byte) 1);
        path(at(image, PATHS), ByteOrder.LITTLE_ENDIAN);
        path(at(image, PATHS + 1), ByteOrder.BIG_ENDIAN);
        ByteBuffer root = at(image, ROOT);
        root.put(entry(new byte[] {0}, ROOT, SECTOR, FOLDER)).put(entry(new byte[] {1}, ROOT, SECTOR, FOLDER));
        int next = FILES;
        for (var file : files.entrySet()) {
            byte[] content = file.getValue();
            root.put(entry(ascii(file.getKey()), next, content.length, (byte) 0));
            at(image, next).put(content);
            next += sectorsOf(content);
        }
        return image.array();
    }

    private void describe(ByteBuffer out, int sectors) {
        out.put((byte) 1).put(ascii("CD001")).put((byte) 1).put((byte) 0);
        out.put(padded("", 32)).put(padded(label, 32)).position(out.position() + 8);
        both(out, sectors).position(out.position() + 32);
        both(out, (short) 1);
        both(out, (short) 1);
        both(out, (short) SECTOR);
        both(out, pathSize());
        out.order(ByteOrder.LITTLE_ENDIAN).putInt(PATHS).putInt(0);
        out.order(ByteOrder.BIG_ENDIAN).putInt(PATHS + 1).putInt(0);
        out.put(entry(new byte[] {0}, ROOT, SECTOR, FOLDER));
        // Volume set, publisher, preparer, application and three file names: none.
        out.put(padded("", 4 * 128 + 3 * 37));
        for (int date = 0; date < 4; date++) {
            out.put(ascii("0".repeat(16))).put((byte) 0);
        }
        out.put((byte) 1);
    }

    private static int pathSize() {
        return 10;
    }

    private static void path(ByteBuffer out, ByteOrder order) {
        out.order(order).put((byte) 1).put((byte) 0).putInt(ROOT).putShort((short) 1);
    }

    /** What a folder tells of a file or folder. */
    private static byte[] entry(byte[] name, int sector, int size, byte flags) {
        int length = 33 + name.length + (name.length + 1) % 2;
        ByteBuffer out = ByteBuffer.allocate(length);
        out.put((byte) length).put((byte) 0);
        both(out, sector);
        both(out, size);
        // 2000-01-01, so that the same files give the same image.
        out.put(new byte[] {100, 1, 1, 0, 0, 0, 0});
        out.put(flags).put((byte) 0).put((byte) 0);
        both(out, (short) 1);
        out.put((byte) name.length).put(name);
        return out.array();
    }

    private static ByteBuffer both(ByteBuffer out, int number) {
        return out.order(ByteOrder.LITTLE_ENDIAN)
                .putInt(number)
                .order(ByteOrder.BIG_ENDIAN)
                .putInt(number);
    }

    private static void both(ByteBuffer out, short number) {
        out.order(ByteOrder.LITTLE_ENDIAN)
                .putShort(number)
                .order(ByteOrder.BIG_ENDIAN)
                .putShort(number);
    }

    private static ByteBuffer at(ByteBuffer image, int sector) {
        return image.duplicate().position(sector * SECTOR);
    }

    private static int sectorsOf(byte[] content) {
        return (content.length + SECTOR - 1) / SECTOR;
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
