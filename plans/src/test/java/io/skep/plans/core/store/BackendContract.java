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
    private static final int RIVALS = 8;

    /**
     * Returns a backend that is empty at the start of each test. Each call returns a new client of the same storage, as
     * another process would have.
     */
    protected abstract Backend shelf();

    private static byte[] text(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private Optional<String> read(String name) {
        return shelf().read(name).map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    }

    @Test
    void a_new_backend_is_empty() {
        assertThat(shelf().names()).isEmpty();
        assertThat(shelf().has("state-0.json")).isFalse();
        assertThat(shelf().read("state-0.json")).isEmpty();
        assertThat(shelf().place()).isNotBlank();
    }

    @Test
    void a_created_object_is_visible_to_all_clients_and_cannot_be_created_again() {
        assertThat(shelf().keep("state-0.json", text("one"))).isTrue();
        assertThat(shelf().keep("state-0.json", text("two"))).isFalse();
        assertThat(shelf().claim("state-0.json", text("three"))).isFalse();
        assertThat(shelf().begin("state-0.json")).isEmpty();

        assertThat(read("state-0.json")).contains("one");
        assertThat(shelf().has("state-0.json")).isTrue();
        assertThat(shelf().names()).containsExactly("state-0.json");
    }

    @Test
    void put_replaces_and_remove_deletes() {
        shelf().put("beat-1", text("one"));
        shelf().put("beat-1", text("two"));
        assertThat(read("beat-1")).contains("two");

        shelf().remove("beat-1");
        shelf().remove("beat-1");

        assertThat(shelf().has("beat-1")).isFalse();
        assertThat(shelf().claim("beat-1", text("three"))).isTrue();
        assertThat(read("beat-1")).contains("three");
    }

    @Test
    void appended_content_is_visible_immediately() {
        try (Backend.Appender appender = shelf().begin("journal-1.jsonl").orElseThrow()) {
            assertThat(read("journal-1.jsonl")).contains("");
            appender.append(text("a\n"));
            assertThat(read("journal-1.jsonl")).contains("a\n");
            appender.append(text("b\nc\n"));
            assertThat(read("journal-1.jsonl")).contains("a\nb\nc\n");
        }
        assertThat(shelf().begin("journal-1.jsonl")).isEmpty();
        assertThat(shelf().keep("journal-1.jsonl", text("x"))).isFalse();
        assertThat(read("journal-1.jsonl")).contains("a\nb\nc\n");
    }

    @Test
    void an_interrupted_thread_can_read_and_write() {
        Thread.currentThread().interrupt();
        try (Backend.Appender appender = shelf().begin("journal-1.jsonl").orElseThrow()) {
            appender.append(text("a\n"));
            assertThat(shelf().keep("state-1.json", text("one"))).isTrue();
            assertThat(shelf().read("state-1.json")).isPresent();
            assertThat(shelf().names()).containsExactly("journal-1.jsonl", "state-1.json");
            assertThat(Thread.currentThread().isInterrupted()).isTrue();
        } finally {
            Thread.interrupted();
        }
    }

    @Test
    void only_one_concurrent_create_succeeds() throws Exception {
        for (int round = 0; round < 20; round++) {
            String name = "lock-" + round + ".json";
            assertThat(winners(rival -> shelf().claim(name, text("claimed by " + rival))))
                    .hasSize(1);
            assertThat(read(name).orElseThrow()).matches("claimed by \\d");
            String kept = "state-" + round + ".json";
            assertThat(winners(rival -> shelf().keep(kept, text("kept by " + rival))))
                    .hasSize(1);
        }
    }

    @Test
    void a_process_lock_can_be_acquired_again_after_release() {
        Optional<Backend.Gate> first = shelf().pass("gate-0");
        assertThat(first).isPresent();
        first.get().close();
        assertThat(shelf().pass("gate-0")).hasValueSatisfying(Backend.Gate::close);
    }

    private interface Rival {
        boolean wins(int rival);
    }

    private static List<Integer> winners(Rival rival) throws Exception {
        List<Integer> winners = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(RIVALS)) {
            List<Callable<Boolean>> tries = new ArrayList<>();
            for (int each = 0; each < RIVALS; each++) {
                int number = each;
                tries.add(() -> rival.wins(number));
            }
            List<Future<Boolean>> won = threads.invokeAll(tries);
            for (int each = 0; each < RIVALS; each++) {
                if (won.get(each).get()) {
                    winners.add(each);
                }
            }
        }
        return winners;
    }
}
