package io.skep.plans.backends.remote;

import static org.assertj.core.api.Assertions.assertThat;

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
    protected abstract RemoteBackend depot() throws Exception;

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void keeps_the_first_of_two_entries_created_with_the_same_name() throws Exception {
        RemoteBackend one = depot();
        RemoteBackend other = depot();

        assertThat(one.add("state-1.json", bytes("first"))).isTrue();
        assertThat(other.add("state-1.json", bytes("second"))).isFalse();
        assertThat(one.add("state-1.json", bytes("first"))).isFalse();

        assertThat(other.read("state-1.json")).hasValue(bytes("first"));
    }

    @Test
    void exactly_one_concurrent_creation_of_a_name_succeeds() throws Exception {
        try (ExecutorService many = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int round = 0; round < 5; round++) {
                String name = "lock-" + round + ".json";
                List<Future<Boolean>> added = new ArrayList<>();
                for (int who = 0; who < 6; who++) {
                    RemoteBackend depot = depot();
                    byte[] content = bytes("by " + who);
                    Callable<Boolean> adding = () -> new RemoteBackendAdapter(depot, new EagerPace())
                            .withRetries(() -> depot.add(name, content)
                                    || depot.read(name)
                                            .filter(there -> Arrays.equals(there, content))
                                            .isPresent());
                    added.add(many.submit(adding));
                }
                int successes = 0;
                for (Future<Boolean> each : added) {
                    successes += each.get() ? 1 : 0;
                }
                assertThat(successes).isEqualTo(1);
            }
        }
    }

    @Test
    void put_replaces_an_entry_and_is_visible_immediately() throws Exception {
        RemoteBackend depot = depot();
        depot.put("beat-1", bytes("then"));
        depot.put("beat-1", bytes("now"));

        assertThat(depot().read("beat-1")).hasValue(bytes("now"));
        assertThat(depot.add("beat-1", bytes("later"))).isFalse();
    }

    @Test
    void lists_entries_by_prefix() throws Exception {
        RemoteBackend depot = depot();
        for (String name : List.of("j-1/0", "j-1/1", "j-1/2", "j-1/3", "j-1/4", "j-10/0", "state-1")) {
            depot.add(name, bytes(name));
        }

        assertThat(depot.names("j-1/")).containsExactly("j-1/0", "j-1/1", "j-1/2", "j-1/3", "j-1/4");
        assertThat(depot.names("")).hasSizeGreaterThanOrEqualTo(7).contains("j-10/0", "state-1");
        assertThat(depot.readAll("j-1/").values())
                .extracting(String::new)
                .containsExactly("j-1/0", "j-1/1", "j-1/2", "j-1/3", "j-1/4");
        assertThat(depot.names("nothing")).isEmpty();
        assertThat(depot.readAll("nothing")).isEmpty();
    }

    @Test
    void a_removed_entry_can_be_created_again() throws Exception {
        RemoteBackend depot = depot();
        depot.add("free-1", new byte[0]);
        depot.remove(List.of("free-1", "never-there"));

        assertThat(depot.read("free-1")).isEmpty();
        assertThat(depot.names("free-1")).isEmpty();
        assertThat(depot.add("free-1", bytes("x"))).isTrue();
    }

    @Test
    void stores_empty_and_binary_content() throws Exception {
        byte[] all = new byte[256 * 40];
        for (int at = 0; at < all.length; at++) {
            all[at] = (byte) at;
        }
        RemoteBackend depot = depot();
        depot.add("all", all);
        depot.add("none", new byte[0]);

        assertThat(depot.read("all")).hasValue(all);
        assertThat(depot.read("none")).hasValue(new byte[0]);
    }
}
