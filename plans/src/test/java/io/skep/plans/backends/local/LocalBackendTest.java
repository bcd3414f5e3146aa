package io.skep.plans.backends.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.store.Backend;
import io.skep.plans.core.store.BackendContract;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalBackendTest extends BackendContract {
    @TempDir
    Path directory;

    @Override
    protected Backend backend() {
        return new LocalBackend(directory.resolve("state"));
    }

    @Test
    void a_process_lock_is_exclusive() {
        try (Backend.ProcessLock _ = backend().tryProcessLock("gate-0").orElseThrow()) {
            assertThat(backend().tryProcessLock("gate-0")).isEmpty();
            assertThat(backend().tryProcessLock("gate-1")).hasValueSatisfying(Backend.ProcessLock::close);
        }
    }

    @Test
    void an_unreadable_file_is_an_error_rather_than_absent() throws Exception {
        Files.createDirectories(directory.resolve("state/state-1.json"));

        assertThatThrownBy(() -> backend().read("state-1.json"))
                .isInstanceOf(UncheckedIOException.class)
                .hasMessageContaining("state-1.json");
    }

    @Test
    void hides_temporary_files_and_deletes_stale_ones() throws Exception {
        backend().create("state-1.json", new byte[0]);
        Path recent = Files.writeString(directory.resolve("state/.state-2.json.4711-1.new"), "{");
        Path stale = Files.writeString(directory.resolve("state/.state-2.json.4712-1.new"), "{");
        Files.setLastModifiedTime(stale, FileTime.from(Instant.EPOCH));

        assertThat(backend().names()).containsExactly("state-1.json");
        backend().create("state-2.json", new byte[0]);
        assertThat(recent).exists();
        assertThat(stale).doesNotExist();
    }
}
