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

/** What is printed, as an engine sends it in frames. */
class MultiplexedStreamTest {

    private final List<String> lines = new ArrayList<>();
    private final LineAssembler printed = new LineAssembler((channel, text) -> lines.add(channel + " " + text));

    @Test
    void frames_of_two_outputs_become_lines_wherever_they_are_cut() throws IOException {
        byte[] letter = "é\n".getBytes(StandardCharsets.UTF_8);

        read(joined(
                frame(1, bytes("one\r\ntw")),
                frame(2, bytes("err")),
                frame(1, bytes("o ")),
                frame(1, new byte[] {letter[0]}),
                frame(1, new byte[] {letter[1], letter[2]}),
                frame(3, bytes("the engine says\n")),
                frame(2, bytes("or"))));

        assertThat(lines).containsExactly("OUT one", "OUT two é", "ENGINE the engine says", "ERR error");
    }

    @Test
    void bytes_that_trickle_in_are_the_same() throws IOException {
        byte[] all = joined(frame(1, bytes("hello\n")), frame(1, bytes("")), frame(2, bytes("world\n")));
        InputStream trickling = new ByteArrayInputStream(all) {
            @Override
            public synchronized int read(byte[] into, int offset, int length) {
                return super.read(into, offset, Math.min(1, length));
            }
        };

        MultiplexedStream.read(trickling, printed);

        assertThat(lines).containsExactly("OUT hello", "ERR world");
    }

    @Test
    void a_stream_that_ends_within_a_frame_tells_what_came_and_fails() {
        byte[] all = joined(frame(1, bytes("whole\n")), frame(1, bytes("half of it")));
        byte[] cut = java.util.Arrays.copyOf(all, all.length - 6);

        assertThatThrownBy(() -> read(cut)).isInstanceOf(EOFException.class);
        printed.end();

        assertThat(lines).containsExactly("OUT whole", "OUT half");
    }

    @Test
    void what_is_no_frame_and_one_of_a_mad_size_are_refused() {
        assertThatThrownBy(() -> read(bytes("HTTP/1.1 200 OK"))).isInstanceOf(ProtocolException.class);
        assertThatThrownBy(() -> read(new byte[] {1, 0, 0, 0, (byte) 0xff, 0, 0, 0}))
                .isInstanceOf(ProtocolException.class)
                .hasMessageContaining("4278190080");
        assertThatThrownBy(() -> read(new byte[] {1, 0, 0})).isInstanceOf(EOFException.class);
    }

    @Test
    void a_terminal_has_no_frames() throws IOException {
        MultiplexedStream.readTerminal(new ByteArrayInputStream(bytes("a\r\nb")), printed);
        printed.end();

        assertThat(lines).containsExactly("OUT a", "OUT b");
    }

    private void read(byte[] bytes) throws IOException {
        MultiplexedStream.read(new ByteArrayInputStream(bytes), printed);
        printed.end();
    }

    private static byte[] frame(int channel, byte[] content) {
        return joined(
                new byte[] {(byte) channel, 0, 0, 0, 0, 0, (byte) (content.length >> 8), (byte) content.length},
                content);
    }

    private static byte[] joined(byte[]... parts) {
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
