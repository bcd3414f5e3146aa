package io.skep.swarm.image.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

/** Sends data over a simulated link, on a clock that only the link and the compressor advance. */
class FastGzipTest {
    private static final int SIZE = 40 << 20;

    @Test
    void a_slow_link_gets_compressed_data() throws IOException {
        assertThat(sentBytes(100)).isLessThan(SIZE / 4);
    }

    @Test
    void a_link_that_is_faster_than_the_compressor_gets_the_data_as_it_is() throws IOException {
        assertThat(sentBytes(2)).isGreaterThan(SIZE * 3 / 4);
    }

    /** Returns the bytes on the link, after checking that they unpack to what was sent. */
    private static int sentBytes(int linkNanosPerByte) throws IOException {
        byte[] data = new byte[SIZE];
        Random random = new Random(1);
        for (int index = 0; index < SIZE; index += 256) {
            data[index] = (byte) random.nextInt();
        }
        ByteArrayOutputStream link = new ByteArrayOutputStream();
        AtomicLong written = new AtomicLong();
        // Each byte that compression saves costs 20 ns.
        try (OutputStream out = FastGzip.overLink(
                link, () -> (long) link.size() * linkNanosPerByte + (written.get() - link.size()) * 20)) {
            for (int offset = 0; offset < SIZE; offset += 512) {
                written.addAndGet(512);
                out.write(data, offset, 512);
            }
        }
        byte[] unpacked = new GZIPInputStream(new ByteArrayInputStream(link.toByteArray())).readAllBytes();
        assertThat(Arrays.mismatch(unpacked, data)).isEqualTo(-1);
        return link.size();
    }
}
