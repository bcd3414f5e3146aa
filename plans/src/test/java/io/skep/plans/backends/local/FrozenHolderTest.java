package io.skep.plans.backends.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.apply.Pace;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.state.Journal;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateLock;
import io.skep.plans.core.store.LockHolder;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.StateLockedException;
import io.skep.plans.resource.Address;
import io.skep.plans.soak.ChildJvm;
import io.skep.plans.soak.Soak;
import io.skep.plans.soak.Tally;
import io.skep.plans.text.value.Value.Entries;
import java.io.FileOutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Suspends a lock holder past its lease, lets another process take over, and checks that the resumed holder cannot
 * write.
 */
@Tag("soak")
class FrozenHolderTest {
    private static final Duration LEASE = Duration.ofMillis(100);

    @TempDir
    Path directory;

    private static LocalStateStore store(Path directory) {
        return new LocalStateStore(directory.resolve(".skep"), new ResourceTypes(List.of()), Pace.real(), LEASE);
    }

    private static JournalEntry entry(String kind, long serial, int number) {
        Address address = Address.of(kind, "s" + serial + "-n" + number);
        return new JournalEntry.Settled(ResourceState.settled(address, Entries.NONE, Entries.NONE, new TreeSet<>()));
    }

    /** For each byte of input, acquires the lock and writes one journal after another until a write is rejected. */
    static final class Writer {
        private Writer() {}

        public static void main(String[] arguments) throws Exception {
            Path directory = Path.of(arguments[0]);
            boolean losesProcessLock = Boolean.parseBoolean(arguments[1]);
            Tally tally = new Tally(directory.resolve("tally"));
            LocalStateStore store = store(directory);
            while (System.in.read() >= 0) {
                try (StateLock _ = store.lock("apply", Duration.ZERO)) {
                    if (losesProcessLock) {
                        loseProcessLock(directory);
                    }
                    write(store, tally);
                } catch (StateLockedException e) {
                    System.out.println("refused");
                }
            }
        }

        /**
         * Loses the operating system's lock, as happens when the process closes the same file elsewhere, or on some
         * network file systems.
         */
        private static void loseProcessLock(Path directory) throws Exception {
            for (java.io.File lockFile :
                    directory.resolve(".skep/state").toFile().listFiles((_, name) -> name.startsWith("gate-"))) {
                new FileOutputStream(lockFile, true).close();
            }
        }

        private static void write(LocalStateStore store, Tally tally) {
            for (int apply = 0; true; apply++) {
                State state = store.load().orElseThrow();
                Journal journal = store.openJournal(state, "shop", "plan");
                if (apply == 0) {
                    System.out.println("writing");
                }
                for (int number = 1; number <= 20; number++) {
                    journal.append(List.of(entry("old", journal.serial(), number)));
                    tally.set(journal.serial(), number);
                }
                journal.close(store.load().orElseThrow());
            }
        }
    }

    @Test
    void a_suspended_holder_cannot_write_after_a_force_unlock() throws Exception {
        int rounds = Soak.size(12, 300);
        suspendAndTakeOver(rounds, false);
        Soak.report(
                rounds + " holders suspended past their lease, force-unlocked and resumed: 0 stale writes accepted");
    }

    @Test
    void a_suspended_holder_that_lost_its_process_lock_cannot_write_after_a_takeover() throws Exception {
        int rounds = Soak.size(12, 300);
        suspendAndTakeOver(rounds, true);
        Soak.report(rounds + " holders suspended past their lease, taken over and resumed: 0 stale writes accepted");
    }

    private void suspendAndTakeOver(int rounds, boolean losesProcessLock) throws Exception {
        Random random = new Random(Soak.seed());
        LocalStateStore store = store(directory);
        store.create("shop", "lineage");
        Tally tally = new Tally(directory.resolve("tally"));
        try (ChildJvm child = ChildJvm.start(Writer.class, directory.toString(), Boolean.toString(losesProcessLock))) {
            for (int round = 0; round < rounds; round++) {
                child.writeLine("");
                assertThat(child.readLine()).isEqualTo("writing");
                Thread.sleep(random.nextInt(100));
                child.signal("STOP");
                Thread.sleep(LEASE.multipliedBy(2));
                if (!losesProcessLock) {
                    forceUnlock(store);
                }
                State state;
                try (StateLock _ = store.lock("apply", Duration.ZERO)) {
                    state = store.load().orElseThrow();
                    assertContainsDurableEntries(state, tally);
                    Journal journal = store.openJournal(state, "shop", "plan");
                    journal.append(List.of(entry("new", journal.serial(), 0)));
                    child.signal("CONT");
                    assertThat(child.readLine()).isEqualTo("refused");
                    journal.append(List.of(entry("new", journal.serial(), 1)));
                    state = state.with(resourceState(journal.serial(), 0)).with(resourceState(journal.serial(), 1));
                    journal.close(new State("lineage", journal.serial(), "shop", state.resources(), state.outputs()));
                }
                State after = store.load().orElseThrow();
                assertThat(after.resources()).as("round %d", round).isEqualTo(state.resources());
            }
        }
    }

    private static ResourceState resourceState(long serial, int number) {
        return ((JournalEntry.Settled) entry("new", serial, number)).resourceState();
    }

    private static void assertContainsDurableEntries(State state, Tally tally) {
        for (int number = 1; number <= tally.second(); number++) {
            Address address = Address.of("old", "s" + tally.first() + "-n" + number);
            assertThat(state.resource(address)).as("%s", address).isPresent();
        }
    }

    private void forceUnlock(LocalStateStore store) {
        LockHolder holder = store.leases().holder().orElseThrow();
        assertThatThrownBy(() -> store.lock("apply", Duration.ZERO))
                .as("a live process keeps its lock, however long it is suspended")
                .isInstanceOf(StateLockedException.class)
                .satisfies(locked -> assertThat(NextStep.of(locked))
                        .endsWith(NextStep.skep("force-unlock", holder.record().id())));
        assertThat(store.leases().health(holder)).isEqualTo(LockHolder.Health.SILENT);
        store.leases().forceUnlock(holder.record().id());
        assertThat(store.leases().holder()).isEmpty();
    }
}
