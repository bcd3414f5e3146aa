package io.skep.drivers.vm;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/**
 * Reads disk images of QEMU, in which clouds' images come; VirtualBox itself does not know all of them. Follows QEMU's
 * {@code docs/interop/qcow2.txt}, versions 2 and 3. Images that rest on others, encrypted ones and those with zstd or external data are refused.
 */
public final class Qcow2 {

    private static final int MAGIC = 0x514649fb;
    private static final long OFFSET = 0x00fffffffffffe00L;
    private static final long COMPRESSED = 1L << 62;
    private static final long ZERO = 1;
    // Set while a program writes to the image: the contents can be read all the same.
    private static final long DIRTY = 1;

    private final FileChannel file;
    private final int clusterBits;
    private final long size;
    private final ByteBuffer first;

    private Qcow2(FileChannel file) throws IOException {
        ByteBuffer header = read(file, 0, 104);
        int version = header.getInt(4);
        boolean plain = header.getLong(8) == 0 && header.getInt(32) == 0;
        if (version < 2 || version > 3 || !plain || (version == 3 && (header.getLong(72) & ~DIRTY) != 0)) {
            throw new IOException("it is a QCOW2 image of a kind that is not read here; make a plain one with:"
                    + " qemu-img convert -O qcow2 OLD NEW");
        }
        this.file = file;
        this.clusterBits = header.getInt(20);
        this.size = header.getLong(24);
        this.first = read(file, header.getLong(40), header.getInt(36) * 8);
    }

    /** Whether a file is such an image. */
    public static boolean isOne(Path image) throws IOException {
        try (FileChannel file = FileChannel.open(image)) {
            return file.size() >= 104 && read(file, 0, 4).getInt(0) == MAGIC;
        }
    }

    /** Writes what a disk holds into a file with holes, of the disk's size. */
    public static void unpack(Path image, Path raw) throws IOException {
        try (FileChannel file = FileChannel.open(image);
                FileChannel out = FileChannel.open(
                        raw,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE,
                        StandardOpenOption.TRUNCATE_EXISTING)) {
            Qcow2 disk = new Qcow2(file);
            disk.writeTo(out);
            if (out.size() < disk.size) {
                out.write(ByteBuffer.allocate(1), disk.size - 1);
            }
        }
    }

    private void writeTo(FileChannel out) throws IOException {
        int entries = 1 << (clusterBits - 3);
        for (int table = 0; table < first.capacity() / 8; table++) {
            long at = first.getLong(table * 8) & OFFSET;
            if (at == 0) {
                continue;
            }
            ByteBuffer second = read(file, at, 1 << clusterBits);
            for (int entry = 0; entry < entries; entry++) {
                long place = ((long) table * entries + entry) << clusterBits;
                long what = second.getLong(entry * 8);
                if (place < size && what != 0 && ((what & COMPRESSED) != 0 || (what & ZERO) == 0)) {
                    ByteBuffer cluster = cluster(what);
                    cluster.limit((int) Math.min(cluster.capacity(), size - place));
                    while (cluster.hasRemaining()) {
                        out.write(cluster, place + cluster.position());
                    }
                }
            }
        }
    }

    private ByteBuffer cluster(long entry) throws IOException {
        if ((entry & COMPRESSED) == 0) {
            return read(file, entry & OFFSET, 1 << clusterBits);
        }
        int bits = 62 - (clusterBits - 8);
        long at = entry & ((1L << bits) - 1);
        int sectors = (int) ((entry & (COMPRESSED - 1)) >>> bits) + 1;
        int length = (int) Math.min(sectors * 512L - (at & 511), file.size() - at);
        byte[] cluster = new byte[1 << clusterBits];
        try (Inflater inflater = new Inflater(true)) {
            inflater.setInput(read(file, at, length));
            for (int done = 0; done < cluster.length; ) {
                int more = inflater.inflate(cluster, done, cluster.length - done);
                if (more == 0) {
                    throw new IOException("the image is damaged: a part of it ends too early");
                }
                done += more;
            }
            return ByteBuffer.wrap(cluster);
        } catch (DataFormatException damaged) {
            throw new IOException("the image is damaged: " + damaged.getMessage(), damaged);
        }
    }

    private static ByteBuffer read(FileChannel file, long at, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        while (bytes.hasRemaining()) {
            if (file.read(bytes, at + bytes.position()) < 0) {
                throw new EOFException("the image is cut off");
            }
        }
        return bytes.flip();
    }
}
