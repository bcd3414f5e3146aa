package io.skep.plans.backends.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.store.Backend;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/** The tests that every {@link RemoteBackend} must pass. */
public abstract class RemoteBackendContract {

    /** Returns a new client for the backend under test, which is initially empty. */
    protected abstract RemoteBackend newClient() throws Exception;

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void keeps_the_first_of_two_entries_created_with_the_same_name() throws Exception {
        RemoteBackend first = newClient();
        RemoteBackend second = newClient();

        assertThat(first.create("state-1.json", bytes("first"))).isTrue();
        assertThat(second.create("state-1.json", bytes("second"))).isFalse();
        assertThat(first.create("state-1.json", bytes("first"))).isFalse();

        assertThat(second.read("state-1.json")).hasValue(bytes("first"));
    }

    @Test
    void exactly_one_concurrent_creation_of_a_name_succeeds() throws Exception {
        try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int round = 0; round < 5; round++) {
                String name = "lock-" + round + ".json";
                List<Future<Boolean>> results = new ArrayList<>();
                for (int writer = 0; writer < 6; writer++) {
                    RemoteBackend backend = newClient();
                    byte[] content = bytes("by " + writer);
                    Callable<Boolean> createTask = () -> new RemoteBackendAdapter(backend, new EagerPace(), _ -> {})
                            .withRetries(() -> backend.create(name, content)
                                    || backend.read(name)
                                            .filter(existing -> Arrays.equals(existing, content))
                                            .isPresent());
                    results.add(executor.submit(createTask));
                }
                int successes = 0;
                for (Future<Boolean> result : results) {
                    successes += result.get() ? 1 : 0;
                }
                assertThat(successes).isEqualTo(1);
            }
        }
    }

    @Test
    void put_replaces_an_entry_and_is_visible_immediately() throws Exception {
        RemoteBackend backend = newClient();
        backend.put("beat-1", bytes("then"));
        backend.put("beat-1", bytes("now"));

        assertThat(newClient().read("beat-1")).hasValue(bytes("now"));
        assertThat(backend.create("beat-1", bytes("later"))).isFalse();
    }

    @Test
    void lists_entries_by_prefix() throws Exception {
        RemoteBackend backend = newClient();
        for (String name : List.of("j-1/0", "j-1/1", "j-1/2", "j-1/3", "j-1/4", "j-10/0", "state-1")) {
            backend.create(name, bytes(name));
        }

        assertThat(backend.list("j-1/")).containsExactly("j-1/0", "j-1/1", "j-1/2", "j-1/3", "j-1/4");
        assertThat(backend.list("")).hasSizeGreaterThanOrEqualTo(7).contains("j-10/0", "state-1");
        assertThat(backend.readAll("j-1/").values())
                .extracting(String::new)
                .containsExactly("j-1/0", "j-1/1", "j-1/2", "j-1/3", "j-1/4");
        assertThat(backend.list("nothing")).isEmpty();
        assertThat(backend.readAll("nothing")).isEmpty();
    }

    @Test
    void a_removed_entry_can_be_created_again() throws Exception {
        RemoteBackend backend = newClient();
        backend.create("free-1", new byte[0]);
        backend.remove(List.of("free-1", "never-there"));

        assertThat(backend.read("free-1")).isEmpty();
        assertThat(backend.list("free-1")).isEmpty();
        assertThat(backend.create("free-1", bytes("x"))).isTrue();
    }

    @Test
    void an_entry_in_parts_is_read_rewritten_and_cleared() throws Exception {
        RemoteBackend remote = newClient();
        Backend backend = new RemoteBackendAdapter(remote, new EagerPace(), _ -> {});
        try (Backend.Appender appender = backend.createAppendable("journal-1").orElseThrow()) {
            appender.append(bytes("old "));
            appender.append(bytes("content"));
        }
        assertThat(remote.read("journal-1")).isEmpty();
        assertThat(backend.read("journal-1")).hasValue(bytes("old content"));

        backend.put("journal-1", bytes("copy"));
        assertThat(backend.read("journal-1")).hasValue(bytes("copy"));
        backend.rewrite("journal-1", bytes("first"));
        backend.rewrite("journal-1", bytes("second"));
        assertThat(backend.read("journal-1")).hasValue(bytes("second"));
        assertThat(backend.names()).containsExactly("journal-1");
        assertThat(remote.readAll("").values()).containsExactly(bytes("second"));

        backend.clear();
        assertThat(remote.list("")).isEmpty();
        assertThat(backend.create("journal-1", bytes("new"))).isTrue();
    }

    @Test
    void stores_empty_and_binary_content() throws Exception {
        byte[] allBytes = new byte[256 * 40];
        for (int index = 0; index < allBytes.length; index++) {
            allBytes[index] = (byte) index;
        }
        RemoteBackend backend = newClient();
        backend.create("all", allBytes);
        backend.create("none", new byte[0]);

        assertThat(backend.read("all")).hasValue(allBytes);
        assertThat(backend.read("none")).hasValue(new byte[0]);
    }
}
