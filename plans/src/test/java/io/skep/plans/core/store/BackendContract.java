package io.skep.plans.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/** The tests that every {@link Backend} must pass. The test of an implementation extends this class. */
public abstract class BackendContract {
    private static final int CONTENDERS = 8;

    /**
     * Returns a backend that is empty at the start of each test. Each call returns a new client of the same storage, as
     * another process would have.
     */
    protected abstract Backend backend();

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private Optional<String> read(String name) {
        return backend().read(name).map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    }

    @Test
    void a_new_backend_is_empty() {
        assertThat(backend().names()).isEmpty();
        assertThat(backend().exists("state-0.json")).isFalse();
        assertThat(backend().read("state-0.json")).isEmpty();
        assertThat(backend().location()).isNotBlank();
    }

    @Test
    void a_created_object_is_visible_to_all_clients_and_cannot_be_created_again() {
        assertThat(backend().create("state-0.json", utf8("one"))).isTrue();
        assertThat(backend().create("state-0.json", utf8("two"))).isFalse();
        assertThat(backend().createNonDurable("state-0.json", utf8("three"))).isFalse();
        assertThat(backend().createAppendable("state-0.json")).isEmpty();

        assertThat(read("state-0.json")).contains("one");
        assertThat(backend().exists("state-0.json")).isTrue();
        assertThat(backend().names()).containsExactly("state-0.json");
    }

    @Test
    void put_replaces_and_remove_deletes() {
        backend().put("beat-1", utf8("one"));
        backend().put("beat-1", utf8("two"));
        assertThat(read("beat-1")).contains("two");

        backend().remove("beat-1");
        backend().remove("beat-1");

        assertThat(backend().exists("beat-1")).isFalse();
        assertThat(backend().createNonDurable("beat-1", utf8("three"))).isTrue();
        assertThat(read("beat-1")).contains("three");
    }

    @Test
    void appended_content_is_visible_immediately() {
        try (Backend.Appender appender =
                backend().createAppendable("journal-1.jsonl").orElseThrow()) {
            assertThat(read("journal-1.jsonl")).contains("");
            appender.append(utf8("a\n"));
            assertThat(read("journal-1.jsonl")).contains("a\n");
            appender.append(utf8("b\nc\n"));
            assertThat(read("journal-1.jsonl")).contains("a\nb\nc\n");
        }
        assertThat(backend().createAppendable("journal-1.jsonl")).isEmpty();
        assertThat(backend().create("journal-1.jsonl", utf8("x"))).isFalse();
        assertThat(read("journal-1.jsonl")).contains("a\nb\nc\n");
    }

    @Test
    void an_interrupted_thread_can_read_and_write() {
        Thread.currentThread().interrupt();
        try (Backend.Appender appender =
                backend().createAppendable("journal-1.jsonl").orElseThrow()) {
            appender.append(utf8("a\n"));
            assertThat(backend().create("state-1.json", utf8("one"))).isTrue();
            assertThat(backend().read("state-1.json")).isPresent();
            assertThat(backend().names()).containsExactly("journal-1.jsonl", "state-1.json");
            assertThat(Thread.currentThread().isInterrupted()).isTrue();
        } finally {
            Thread.interrupted();
        }
    }

    @Test
    void only_one_concurrent_create_succeeds() throws Exception {
        for (int round = 0; round < 20; round++) {
            String name = "lock-" + round + ".json";
            assertThat(winners(contender -> backend().createNonDurable(name, utf8("claimed by " + contender))))
                    .hasSize(1);
            assertThat(read(name).orElseThrow()).matches("claimed by \\d");
            String snapshotName = "state-" + round + ".json";
            assertThat(winners(contender -> backend().create(snapshotName, utf8("kept by " + contender))))
                    .hasSize(1);
        }
    }

    @Test
    void a_process_lock_can_be_acquired_again_after_release() {
        Optional<Backend.ProcessLock> first = backend().tryProcessLock("gate-0");
        assertThat(first).isPresent();
        first.get().close();
        assertThat(backend().tryProcessLock("gate-0")).hasValueSatisfying(Backend.ProcessLock::close);
    }

    private interface Contender {
        boolean wins(int contender);
    }

    private static List<Integer> winners(Contender contender) throws Exception {
        List<Integer> winners = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(CONTENDERS)) {
            List<Callable<Boolean>> attempts = new ArrayList<>();
            for (int each = 0; each < CONTENDERS; each++) {
                int number = each;
                attempts.add(() -> contender.wins(number));
            }
            List<Future<Boolean>> results = threads.invokeAll(attempts);
            for (int each = 0; each < CONTENDERS; each++) {
                if (results.get(each).get()) {
                    winners.add(each);
                }
            }
        }
        return winners;
    }
}
