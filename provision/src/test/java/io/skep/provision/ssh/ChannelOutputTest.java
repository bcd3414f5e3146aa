package io.skep.provision.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class ChannelOutputTest {
    private final ByteArrayOutputStream received = new ByteArrayOutputStream();
    private final OutputStream buffered = new BufferedOutputStream(received);
    private long granted = 3;

    @Test
    void a_write_waits_whenever_the_window_is_full() throws IOException {
        List<Integer> waitedAt = new ArrayList<>();
        BooleanSupplier slowReader = () -> {
            waitedAt.add(received.size());
            granted += 3;
            return true;
        };
        try (OutputStream out = new ChannelOutput(buffered, this::window, slowReader)) {
            out.write(new byte[] {1, 2});
            out.write(new byte[] {0, 3, 4, 5, 6, 7}, 1, 5);
        }

        assertThat(waitedAt).containsExactly(3, 6);
        assertThat(received.toByteArray()).containsExactly(1, 2, 3, 4, 5, 6, 7);
    }

    @Test
    void the_wait_ends_with_the_channel() {
        OutputStream out = new ChannelOutput(buffered, this::window, () -> false);

        assertThatThrownBy(() -> out.write(new byte[4])).hasMessageContaining("closed before the host had read it");
    }

    private long window() {
        return granted - received.size();
    }
}
