package io.skep.plans.backends.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.backends.remote.EagerPace;
import io.skep.plans.backends.remote.FaultInjectingProxy;
import io.skep.plans.backends.remote.PostgresServer;
import io.skep.plans.backends.remote.RemoteBackendAdapter;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.state.Journal;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateLock;
import io.skep.plans.core.store.Backend;
import io.skep.plans.core.store.BackendStateStore;
import io.skep.plans.core.store.StateCodec;
import io.skep.plans.core.store.StateStoreContract;
import io.skep.plans.failure.StateLockedException;
import io.skep.plans.failure.UserError;
import java.io.IOException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("lab")
class PostgresStateTest extends StateStoreContract {
    private static PostgresServer server;
    private static int stateCount;

    private String state = "";

    @BeforeAll
    static void start() throws Exception {
        server = PostgresServer.shared();
    }

    @BeforeEach
    void useNewState() {
        state = "store " + stateCount++;
    }

    @Override
    protected Backend backend() {
        return backend(server.port());
    }

    private Backend backend(int port) {
        PostgresSettings settings = new PostgresSettings("postgresql://127.0.0.1:" + port + "/postgres", "skep", state);
        Map<String, String> environment = Map.of("PGUSER", "bee", "PGPASSWORD", PostgresServer.PASSWORD);
        return new RemoteBackendAdapter(new PostgresBackend(settings, environment), new EagerPace(), _ -> {});
    }

    @Test
    void lost_responses_and_refused_connections_do_not_affect_the_journal() throws Exception {
        try (FaultInjectingProxy proxy = new FaultInjectingProxy(server.port())) {
            BackendStateStore proxied = new BackendStateStore(
                    backend(proxy.port()), new StateCodec(new ResourceTypes(List.of())), clock, 3, LEASE);
            State initial = proxied.create("shop", "lineage");
            Journal journal = proxied.openJournal(initial, "shop", "plan");
            for (int number = 0; number < 6; number++) {
                proxy.dropNextResponse();
                proxy.refuseConnections(number % 3);
                journal.append(List.of(new JournalEntry.Closed("round " + number)));
            }

            assertThat(proxy.droppedResponses()).isEqualTo(6);
            assertThat(backend().read("journal-1.jsonl").orElseThrow())
                    .asString()
                    .hasLineCount(7);
        }
    }

    @Test
    void a_suspended_holder_keeps_the_lock_until_its_connection_ends() throws Exception {
        try (FaultInjectingProxy proxy = new FaultInjectingProxy(server.port())) {
            BackendStateStore suspended = new BackendStateStore(
                    backend(proxy.port()), new StateCodec(new ResourceTypes(List.of())), clock, 3, LEASE);
            try (StateLock _ = suspended.lock("apply", Duration.ZERO)) {
                clock.pause(LEASE.plusSeconds(1));
                assertThatThrownBy(() -> store().lock("apply", Duration.ZERO)).isInstanceOf(StateLockedException.class);
                proxy.closeConnections();
                store().lock("apply", Duration.ofMinutes(5)).close();
            }
        }
    }

    @Test
    void a_connection_limit_can_be_retried_but_an_expired_password_cannot() throws Exception {
        PostgresSettings settings =
                new PostgresSettings("postgresql://127.0.0.1:" + server.port() + "/postgres", "skep", state);
        PostgresSession admin = new PostgresSession(
                settings,
                PostgresSettings.connectionProperties(Map.of("PGUSER", "bee", "PGPASSWORD", PostgresServer.PASSWORD)));
        admin.execute("CREATE USER", connection -> {
            try (Statement statement = connection.createStatement()) {
                return statement.execute("CREATE USER limited PASSWORD 'fixture' CONNECTION LIMIT 0;"
                        + " CREATE USER expired PASSWORD 'fixture' VALID UNTIL '2000-01-01'");
            }
        });
        admin.close();

        assertThatThrownBy(() ->
                        new PostgresBackend(settings, Map.of("PGUSER", "limited", "PGPASSWORD", "fixture")).list(""))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("too many connections");
        assertThatThrownBy(() ->
                        new PostgresBackend(settings, Map.of("PGUSER", "expired", "PGPASSWORD", "fixture")).list(""))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("PGPASSWORD");
    }

    @Test
    void the_owner_of_a_prepared_schema_needs_no_privilege_on_the_database() throws Exception {
        PostgresSettings settings =
                new PostgresSettings("postgresql://127.0.0.1:" + server.port() + "/postgres", "prepared", state);
        PostgresSession admin = new PostgresSession(
                settings,
                PostgresSettings.connectionProperties(Map.of("PGUSER", "bee", "PGPASSWORD", PostgresServer.PASSWORD)));
        admin.execute("CREATE USER", connection -> {
            try (Statement statement = connection.createStatement()) {
                return statement.execute(
                        "CREATE USER deploy PASSWORD 'fixture'; CREATE SCHEMA prepared AUTHORIZATION deploy");
            }
        });
        admin.close();
        PostgresBackend backend = new PostgresBackend(settings, Map.of("PGUSER", "deploy", "PGPASSWORD", "fixture"));

        assertThat(backend.create("state-0.json", new byte[0])).isTrue();
        backend.clear();
        assertThat(backend.list("")).isEmpty();
    }
}
