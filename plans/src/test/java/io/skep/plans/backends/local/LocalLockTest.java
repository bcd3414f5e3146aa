package io.skep.plans.backends.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.apply.Pace;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.state.StateLock;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.StateLockedException;
import io.skep.plans.fake.FakePace;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalLockTest {
    @TempDir
    Path directory;

    private LocalStateStore store() {
        return new LocalStateStore(directory, new ResourceTypes(List.of()), new FakePace());
    }

    /** A process that acquires the lock, prints "held", and holds the lock until its input ends. */
    static final class Holder {
        private Holder() {}

        public static void main(String[] arguments) throws Exception {
            LocalStateStore store =
                    new LocalStateStore(Path.of(arguments[0]), new ResourceTypes(List.of()), Pace.real());
            try (StateLock _ = store.lock("apply", Duration.ZERO)) {
                System.out.println("held");
                int end = System.in.read();
                System.out.println("released " + end);
            }
        }
    }

    @Test
    void two_stores_in_one_process_cannot_both_hold_the_lock() throws Exception {
        try (StateLock _ = store().lock("apply", Duration.ZERO)) {
            assertThatThrownBy(() -> store().lock("plan", Duration.ofSeconds(3)))
                    .isInstanceOf(StateLockedException.class)
                    .hasMessageContaining("apply by " + System.getProperty("user.name"))
                    .hasMessageContaining("process " + ProcessHandle.current().pid())
                    .hasMessageContaining("since 2026-01-01T00:00:00Z")
                    .hasMessageContaining("Waited 3s")
                    .satisfies(failure -> assertThat(NextStep.of(failure))
                            .singleElement()
                            .asString()
                            .contains("-lock-timeout"));
        }
        try (StateLock lock = store().lock("plan", Duration.ZERO)) {
            assertThat(lock).isNotNull();
        }
        assertThat(store().leases().holder()).isEmpty();
    }

    @Test
    void the_lock_excludes_other_processes_until_its_holder_is_killed() throws Exception {
        Process holder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Holder.class.getName(),
                        directory.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (BufferedReader output =
                new BufferedReader(new InputStreamReader(holder.getInputStream(), StandardCharsets.UTF_8))) {
            assertThat(output.readLine()).isEqualTo("held");
            assertThatThrownBy(() -> store().lock("apply", Duration.ZERO))
                    .isInstanceOf(StateLockedException.class)
                    .hasMessageContaining("process " + holder.pid());
        } finally {
            holder.destroyForcibly().waitFor();
        }
        assertThat(store().leases().holder().orElseThrow().record().pid()).isEqualTo(holder.pid());
        try (StateLock lock = store().lock("apply", Duration.ZERO)) {
            assertThat(store().leases().holder().orElseThrow().record().pid())
                    .isEqualTo(ProcessHandle.current().pid());
            assertThat(lock).isNotNull();
        }
    }
}
