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
 * Reads QCOW2 disk images, the usual format of cloud images, because VirtualBox cannot read all of them. Follows QEMU's
 * {@code docs/interop/qcow2.txt}, versions 2 and 3. Images with a backing file, encryption, zstd compression or
 * external data are rejected.
 */
public final class Qcow2 {

    private static final int MAGIC = 0x514649fb;
    private static final long OFFSET_MASK = 0x00fffffffffffe00L;
    private static final long COMPRESSED = 1L << 62;
    private static final long ZERO = 1;
    // Set while a program has the image open for writing. The contents are still readable.
    private static final long DIRTY = 1;

    private final FileChannel file;
    private final int clusterBits;
    private final long size;
    private final ByteBuffer l1Table;

    private Qcow2(FileChannel file) throws IOException {
        ByteBuffer header = read(file, 0, 104);
        int version = header.getInt(4);
        boolean plain = header.getLong(8) == 0 && header.getInt(32) == 0;
        if (version < 2 || version > 3 || !plain || (version == 3 && (header.getLong(72) & ~DIRTY) != 0)) {
            throw new IOException("the image uses unsupported QCOW2 features. To convert it, run:"
                    + " qemu-img convert -O qcow2 OLD NEW");
        }
        this.file = file;
        this.clusterBits = header.getInt(20);
        this.size = header.getLong(24);
        this.l1Table = read(file, header.getLong(40), header.getInt(36) * 8);
    }

    /** Returns whether a file is a QCOW2 image. */
    public static boolean isQcow2(Path image) throws IOException {
        try (FileChannel file = FileChannel.open(image)) {
            return file.size() >= 104 && read(file, 0, 4).getInt(0) == MAGIC;
        }
    }

    /** Writes the disk's contents to a sparse raw file of the disk's size. */
    public static void convertToRaw(Path image, Path raw) throws IOException {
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
        for (int table = 0; table < l1Table.capacity() / 8; table++) {
            long offset = l1Table.getLong(table * 8) & OFFSET_MASK;
            if (offset == 0) {
                continue;
            }
            ByteBuffer l2Table = read(file, offset, 1 << clusterBits);
            for (int entry = 0; entry < entries; entry++) {
                long diskOffset = ((long) table * entries + entry) << clusterBits;
                long descriptor = l2Table.getLong(entry * 8);
                if (diskOffset < size
                        && descriptor != 0
                        && ((descriptor & COMPRESSED) != 0 || (descriptor & ZERO) == 0)) {
                    ByteBuffer cluster = readCluster(descriptor);
                    cluster.limit((int) Math.min(cluster.capacity(), size - diskOffset));
                    while (cluster.hasRemaining()) {
                        out.write(cluster, diskOffset + cluster.position());
                    }
                }
            }
        }
    }

    private ByteBuffer readCluster(long entry) throws IOException {
        if ((entry & COMPRESSED) == 0) {
            return read(file, entry & OFFSET_MASK, 1 << clusterBits);
        }
        int bits = 62 - (clusterBits - 8);
        long offset = entry & ((1L << bits) - 1);
        int sectors = (int) ((entry & (COMPRESSED - 1)) >>> bits) + 1;
        int length = (int) Math.min(sectors * 512L - (offset & 511), file.size() - offset);
        byte[] cluster = new byte[1 << clusterBits];
        try (Inflater inflater = new Inflater(true)) {
            inflater.setInput(read(file, offset, length));
            for (int total = 0; total < cluster.length; ) {
                int inflated = inflater.inflate(cluster, total, cluster.length - total);
                if (inflated == 0) {
                    throw new IOException("the image is corrupt: a compressed cluster is truncated");
                }
                total += inflated;
            }
            return ByteBuffer.wrap(cluster);
        } catch (DataFormatException e) {
            throw new IOException("the image is corrupt: " + e.getMessage(), e);
        }
    }

    private static ByteBuffer read(FileChannel file, long offset, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        while (bytes.hasRemaining()) {
            if (file.read(bytes, offset + bytes.position()) < 0) {
                throw new EOFException("the image is truncated");
            }
        }
        return bytes.flip();
    }
}
