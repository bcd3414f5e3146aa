package io.skep.plans.backends.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.backends.remote.FaultInjectingProxy;
import io.skep.plans.backends.remote.PostgresServer;
import io.skep.plans.backends.remote.RemoteBackendContract;
import io.skep.plans.core.store.Backend;
import io.skep.plans.failure.UserError;
import io.skep.plans.log.DebugLog;
import io.skep.plans.testing.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("lab")
class PostgresBackendTest extends RemoteBackendContract {
    private static final Map<String, String> ENVIRONMENT =
            Map.of("PGUSER", "bee", "PGPASSWORD", PostgresServer.PASSWORD);

    private static PostgresServer server;
    private static int stateCount;

    private String state = "";

    @BeforeAll
    static void start() throws Exception {
        server = PostgresServer.shared();
    }

    @BeforeEach
    void useNewState() {
        state = "shop " + stateCount++;
    }

    private PostgresSettings settings(int port) {
        return new PostgresSettings("postgresql://127.0.0.1:" + port + "/postgres", "skep", state);
    }

    @Override
    protected PostgresBackend newClient() {
        return new PostgresBackend(settings(server.port()), ENVIRONMENT);
    }

    @Test
    void states_in_one_schema_are_isolated() throws Exception {
        newClient().create("state-1.json", new byte[] {1});
        PostgresSettings other = new PostgresSettings(settings(server.port()).url(), "skep", state + " other");

        assertThat(new PostgresBackend(other, ENVIRONMENT).list("")).isEmpty();
    }

    @Test
    void a_process_lock_is_held_until_it_is_closed_or_its_connection_ends() throws Exception {
        try (FaultInjectingProxy proxy = new FaultInjectingProxy(server.port())) {
            PostgresBackend proxied = new PostgresBackend(settings(proxy.port()), ENVIRONMENT);
            Backend.ProcessLock processLock = proxied.tryProcessLock("gate-0").orElseThrow();

            assertThat(newClient().tryProcessLock("gate-0")).isEmpty();
            assertThat(newClient().tryProcessLock("gate-1")).isPresent();
            processLock.close();
            assertThat(newClient().tryProcessLock("gate-0")).isPresent().get().satisfies(Backend.ProcessLock::close);

            assertThat(proxied.tryProcessLock("gate-0")).isPresent();
            proxy.closeConnections();
            Await.that("the server has released the lock")
                    .eagerly()
                    .until(() -> newClient().tryProcessLock("gate-0"), Optional::isPresent);
        }
    }

    @Test
    void reconnects_after_a_lost_response() throws Exception {
        try (FaultInjectingProxy proxy = new FaultInjectingProxy(server.port())) {
            PostgresBackend proxied = new PostgresBackend(settings(proxy.port()), ENVIRONMENT);
            proxied.create("state-0.json", new byte[0]);
            proxy.dropNextResponse();

            assertThatThrownBy(() -> proxied.create("state-1.json", new byte[0]))
                    .isInstanceOf(IOException.class);
            assertThat(proxied.list("")).contains("state-0.json");
        }
    }

    @Test
    void reports_a_wrong_password_without_printing_it() {
        PostgresBackend wrongPassword =
                new PostgresBackend(settings(server.port()), Map.of("PGUSER", "bee", "PGPASSWORD", "CANARY"));

        assertThatThrownBy(() -> wrongPassword.list(""))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("PGPASSWORD")
                .hasMessageNotContaining("CANARY");
    }

    @Test
    void logs_each_statement_without_its_content_or_the_password() throws Exception {
        List<String> lines = new CopyOnWriteArrayList<>();
        String peer = "127.0.0.1:" + server.port();
        DebugLog.setSink(
                entry -> lines.add(entry.kind() + " " + entry.peer() + " " + entry.outcome() + ": " + entry.request()));
        try {
            newClient().create("logged.json", "CANARY".getBytes(StandardCharsets.UTF_8));
            PostgresBackend wrongPassword =
                    new PostgresBackend(settings(server.port()), Map.of("PGUSER", "bee", "PGPASSWORD", "CANARY"));
            assertThatThrownBy(() -> wrongPassword.read("logged.json")).isInstanceOf(UserError.class);
        } finally {
            DebugLog.setSink(null);
        }

        assertThat(lines)
                .contains("sql " + peer + " ok: INSERT logged.json", "sql " + peer + " failed: SELECT logged.json")
                .noneMatch(line -> line.contains("CANARY"));
    }

    @Test
    void reports_a_missing_database() {
        PostgresSettings missingDatabase =
                new PostgresSettings("postgresql://127.0.0.1:" + server.port() + "/nowhere", "skep", state);

        assertThatThrownBy(() -> new PostgresBackend(missingDatabase, ENVIRONMENT).list(""))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("nowhere");
    }
}
