package io.skep.plans.core.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AtomicFileTest {

    @Test
    void a_write_succeeds_whenever_an_interrupt_arrives(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("file");
        FutureTask<Path> writes = new FutureTask<>(
                () -> {
                    for (byte i = 1; i <= 20; i++) {
                        AtomicFile.write(file, new byte[] {i});
                    }
                },
                file);

        Thread writer = Thread.ofPlatform().start(writes);
        while (!writes.isDone()) {
            writer.interrupt();
            Thread.onSpinWait();
        }

        assertThat(writes.get()).hasBinaryContent(new byte[] {20});
    }
}
