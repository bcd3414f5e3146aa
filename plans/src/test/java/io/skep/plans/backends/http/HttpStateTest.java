package io.skep.plans.backends.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.backends.remote.EagerPace;
import io.skep.plans.backends.remote.RemoteBackendAdapter;
import io.skep.plans.core.state.Journal;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.core.state.State;
import io.skep.plans.core.store.Backend;
import io.skep.plans.core.store.BackendStateStore;
import io.skep.plans.core.store.StateStoreContract;
import io.skep.plans.failure.UserError;
import io.skep.plans.http.JdkHttpTransport;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class HttpStateTest extends StateStoreContract {
    private StateServer server;

    @BeforeEach
    void start() throws IOException {
        server = new StateServer(true, false);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private static HttpBackend createBackend(StateServer server, String token) {
        return new HttpBackend(
                server.settings(),
                HttpSettings.authHeaders(Map.of("SKEP_HTTP_TOKEN", token)),
                JdkHttpTransport.forBackend(Duration.ofSeconds(20)));
    }

    @Override
    protected Backend backend() {
        return new RemoteBackendAdapter(createBackend(server, "token"), new EagerPace(), _ -> {});
    }

    @Test
    void journals_each_entry_once_despite_lost_responses_errors_and_conflicts() {
        BackendStateStore store = store();
        State state = store.create("shop", "lineage");
        Journal journal = store.openJournal(state, "shop", "plan");
        for (int number = 0; number < 4; number++) {
            server.failNextWrites(0, 500, 412, 503);
            journal.append(List.of(new JournalEntry.Closed("round " + number)));
        }

        assertThat(backend().read("journal-1.jsonl").orElseThrow()).asString().hasLineCount(6);
    }

    @Test
    void rejects_a_server_without_concurrency_control() throws Exception {
        try (StateServer withoutEtags = new StateServer(false, false);
                StateServer ignoringConditions = new StateServer(true, false)) {
            createBackend(ignoringConditions, "token").create("state-0.json", new byte[0]);
            ignoringConditions.honorsConditions = false;

            assertThatThrownBy(() -> createBackend(withoutEtags, "token").create("state-0.json", new byte[0]))
                    .isInstanceOf(UserError.class)
                    .hasMessageContaining("lock_address");
            assertThatThrownBy(() -> createBackend(ignoringConditions, "token").create("state-1.json", new byte[0]))
                    .isInstanceOf(UserError.class)
                    .hasMessageContaining("If-Match");
        }
    }

    @Test
    void reports_a_foreign_document_a_newer_format_and_an_invalid_token() {
        HttpBackend backend = createBackend(server, "token");
        server.setDocument("{\"version\": 4, \"serial\": 1, \"resources\": []}");
        assertThatThrownBy(() -> backend.list(""))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("not written by skep");
        server.setDocument("{\"skep_format\": 2, \"kept\": {}}");
        assertThatThrownBy(() -> backend.list("")).isInstanceOf(UserError.class).hasMessageContaining("newer skep");
        assertThatThrownBy(() -> createBackend(server, "CANARY").list(""))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("SKEP_HTTP_TOKEN")
                .hasMessageNotContaining("CANARY");
    }
}
