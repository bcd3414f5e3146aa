package io.skep.swarm.engineapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the parsing of the engine's multiplexed output stream. */
class MultiplexedStreamTest {

    private final List<String> lines = new ArrayList<>();
    private final LineAssembler assembler = new LineAssembler((channel, text) -> lines.add(channel + " " + text));

    @Test
    void assembles_lines_per_channel_regardless_of_frame_boundaries() throws IOException {
        byte[] multibyte = "é\n".getBytes(StandardCharsets.UTF_8);

        read(concat(
                frame(1, bytes("one\r\ntw")),
                frame(2, bytes("err")),
                frame(1, bytes("o ")),
                frame(1, new byte[] {multibyte[0]}),
                frame(1, new byte[] {multibyte[1], multibyte[2]}),
                frame(3, bytes("the engine says\n")),
                frame(2, bytes("or"))));

        assertThat(lines).containsExactly("OUT one", "OUT two é", "ENGINE the engine says", "ERR error");
    }

    @Test
    void reads_frames_that_arrive_byte_by_byte() throws IOException {
        byte[] all = concat(frame(1, bytes("hello\n")), frame(1, bytes("")), frame(2, bytes("world\n")));
        InputStream trickling = new ByteArrayInputStream(all) {
            @Override
            public synchronized int read(byte[] target, int offset, int length) {
                return super.read(target, offset, Math.min(1, length));
            }
        };

        MultiplexedStream.read(trickling, assembler);

        assertThat(lines).containsExactly("OUT hello", "ERR world");
    }

    @Test
    void emits_partial_output_and_fails_on_a_truncated_frame() {
        byte[] all = concat(frame(1, bytes("whole\n")), frame(1, bytes("half of it")));
        byte[] truncated = java.util.Arrays.copyOf(all, all.length - 6);

        assertThatThrownBy(() -> read(truncated)).isInstanceOf(EOFException.class);
        assembler.finish();

        assertThat(lines).containsExactly("OUT whole", "OUT half");
    }

    @Test
    void rejects_invalid_and_oversized_frames() {
        assertThatThrownBy(() -> read(bytes("HTTP/1.1 200 OK"))).isInstanceOf(ProtocolException.class);
        assertThatThrownBy(() -> read(new byte[] {1, 0, 0, 0, (byte) 0xff, 0, 0, 0}))
                .isInstanceOf(ProtocolException.class)
                .hasMessageContaining("4278190080");
        assertThatThrownBy(() -> read(new byte[] {1, 0, 0})).isInstanceOf(EOFException.class);
    }

    @Test
    void reads_tty_output_without_frames() throws IOException {
        MultiplexedStream.readTerminal(new ByteArrayInputStream(bytes("a\r\nb")), assembler);
        assembler.finish();

        assertThat(lines).containsExactly("OUT a", "OUT b");
    }

    private void read(byte[] bytes) throws IOException {
        MultiplexedStream.read(new ByteArrayInputStream(bytes), assembler);
        assembler.finish();
    }

    private static byte[] frame(int channel, byte[] content) {
        return concat(
                new byte[] {(byte) channel, 0, 0, 0, 0, 0, (byte) (content.length >> 8), (byte) content.length},
                content);
    }

    private static byte[] concat(byte[]... parts) {
        java.io.ByteArrayOutputStream all = new java.io.ByteArrayOutputStream();
        for (byte[] part : parts) {
            all.writeBytes(part);
        }
        return all.toByteArray();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
