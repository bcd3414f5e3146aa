package io.skep.plans.core.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.state.Journal;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.core.state.JournalEntry.Settled;
import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class JournalWriterTest {
    private static final State EMPTY_STATE = new State("l", 1, "t", new TreeMap<>(), new TreeMap<>());

    private final SlowJournal journal = new SlowJournal();
    private final JournalWriter writer = new JournalWriter(journal, EMPTY_STATE, "t");

    @Test
    void writes_sequential_appends_separately_and_in_order() {
        journal.permits.release(2);
        writer.append(List.of(settled("a"), settled("b")));
        writer.append(List.of(settled("c")));

        assertThat(journal.writes).containsExactly(List.of(settled("a"), settled("b")), List.of(settled("c")));
        assertThat(writer.state().resources()).hasSize(3);
    }

    @Test
    void batches_appends_that_arrive_during_a_write() throws InterruptedException {
        Thread first = startAppend("first");
        journal.writing.await();
        List<Thread> others = new ArrayList<>();
        for (int number = 0; number < 100; number++) {
            others.add(startAppend("other" + number));
        }
        awaitBlocked(others);
        assertThat(writer.state().resources())
                .as("the state reflects only durable entries")
                .isEmpty();

        journal.permits.release(2);
        first.join();
        for (Thread other : others) {
            other.join();
        }
        assertThat(journal.writes).hasSize(2);
        assertThat(journal.writes.get(1)).hasSize(100);
        assertThat(writer.state().resources()).hasSize(101);
    }

    @Test
    void writes_queued_entries_with_the_next_append_or_flush() {
        journal.permits.release(2);
        writer.enqueue(List.of(settled("a")));
        assertThat(journal.writes).isEmpty();
        assertThat(writer.state().resources())
                .as("the state reflects only durable entries")
                .isEmpty();

        writer.append(List.of(settled("b")));
        writer.enqueue(List.of(settled("c")));
        writer.flush();
        writer.flush();

        assertThat(journal.writes).containsExactly(List.of(settled("a"), settled("b")), List.of(settled("c")));
        assertThat(writer.state().resources()).hasSize(3);
    }

    @Test
    void flush_fails_if_the_journal_fails() {
        journal.full = true;
        journal.permits.release(2);
        writer.enqueue(List.of(settled("a")));
        assertThatThrownBy(writer::flush).isInstanceOf(JournalWriter.WriteException.class);
        assertThat(writer.state().resources()).isEmpty();
    }

    @Test
    void a_write_failure_fails_waiting_and_later_appends() throws InterruptedException {
        journal.full = true;
        List<Throwable> failures = new ArrayList<>();
        Thread first = startFailingAppend("first", failures);
        journal.writing.await();
        Thread second = startFailingAppend("second", failures);
        awaitBlocked(List.of(second));
        journal.permits.release(2);
        first.join();
        second.join();

        assertThat(failures).hasSize(2).allMatch(failure -> failure instanceof JournalWriter.WriteException);
        assertThatThrownBy(() -> writer.append(List.of(settled("later"))))
                .isInstanceOf(JournalWriter.WriteException.class);
        assertThat(journal.writes).isEmpty();
        assertThat(writer.state().resources()).isEmpty();
    }

    @Test
    void rejects_enqueue_and_flush_after_a_write_failure() {
        journal.full = true;
        journal.permits.release(1);
        assertThatThrownBy(() -> writer.append(List.of(settled("a")))).isInstanceOf(JournalWriter.WriteException.class);

        assertThatThrownBy(() -> writer.enqueue(List.of(settled("b"))))
                .isInstanceOf(JournalWriter.WriteException.class);
        assertThatThrownBy(writer::flush).isInstanceOf(JournalWriter.WriteException.class);
    }

    private Thread startAppend(String name) {
        return Thread.ofPlatform().start(() -> writer.append(List.of(settled(name))));
    }

    private Thread startFailingAppend(String name, List<Throwable> failures) {
        return Thread.ofPlatform().start(() -> {
            try {
                writer.append(List.of(settled(name)));
            } catch (JournalWriter.WriteException e) {
                synchronized (failures) {
                    failures.add(e);
                }
            }
        });
    }

    private static void awaitBlocked(List<Thread> threads) {
        while (!threads.stream().allMatch(thread -> thread.getState() == Thread.State.WAITING)) {
            Thread.onSpinWait();
        }
    }

    private static Settled settled(String name) {
        return new Settled(
                ResourceState.settled(Address.of("thing", name), Entries.NONE, Entries.NONE, new TreeSet<>()));
    }

    /** A journal that blocks each write until it gets a permit, and records the batches. */
    private static final class SlowJournal implements Journal {
        private final Semaphore permits = new Semaphore(0);
        private final CountDownLatch writing = new CountDownLatch(1);
        private final List<List<JournalEntry>> writes = new ArrayList<>();
        private volatile boolean full;

        @Override
        public long serial() {
            return 2;
        }

        @Override
        public void append(List<JournalEntry> entries) {
            writing.countDown();
            permits.acquireUninterruptibly();
            if (full) {
                throw new IllegalStateException("no space left");
            }
            writes.add(List.copyOf(entries));
        }

        @Override
        public void close(State state) {}
    }
}
