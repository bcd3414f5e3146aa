package io.skep.plans.backends.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.apply.Pace;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.state.StateLock;
import io.skep.plans.soak.ChildJvm;
import io.skep.plans.soak.Soak;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks mutual exclusion when many processes contend for one lock. */
@Tag("soak")
class ContendedLockTest {
    private static final int PROCESSES = 8;

    @TempDir
    Path directory;

    /** Acquires the lock repeatedly and fails if another process is in the critical section. */
    static final class Contender {
        private Contender() {}

        public static void main(String[] arguments) throws Exception {
            Path directory = Path.of(arguments[0]);
            Path marker = directory.resolve("inside");
            Path counter = directory.resolve("counter");
            LocalStateStore store =
                    new LocalStateStore(directory.resolve(".skep"), new ResourceTypes(List.of()), fastRetryPace());
            for (int round = Integer.parseInt(arguments[1]); round > 0; round--) {
                try (StateLock _ = store.lock("apply", Duration.ofMinutes(10))) {
                    Files.createFile(marker); // fails if another process holds the lock too
                    long count = Files.exists(counter) ? Long.parseLong(Files.readString(counter)) : 0;
                    Files.writeString(counter, Long.toString(count + 1));
                    Files.delete(marker);
                }
            }
        }

        private static Pace fastRetryPace() {
            return new Pace() {
                @Override
                public Instant now() {
                    return Instant.now();
                }

                @Override
                public void pause(Duration duration) throws InterruptedException {
                    Thread.sleep(2);
                }
            };
        }
    }

    @Test
    void eight_processes_never_hold_one_lock_at_once() throws Exception {
        int rounds = Soak.size(15, 1_000);

        List<ChildJvm> children = Stream.generate(
                        () -> ChildJvm.start(Contender.class, directory.toString(), Integer.toString(rounds)))
                .limit(PROCESSES)
                .toList();

        try {
            for (ChildJvm child : children) {
                assertThat(child.awaitExit()).isZero();
            }
        } finally {
            children.forEach(ChildJvm::close);
        }
        assertThat(Files.readString(directory.resolve("counter"))).isEqualTo(Integer.toString(PROCESSES * rounds));
        Soak.report(PROCESSES + " processes, " + rounds + " rounds each on one lock: 0 double holders");
    }
}
