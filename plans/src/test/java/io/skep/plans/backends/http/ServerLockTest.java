package io.skep.plans.backends.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.backends.remote.EagerPace;
import io.skep.plans.backends.remote.RemoteBackendAdapter;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.state.StateLock;
import io.skep.plans.core.store.Backend;
import io.skep.plans.core.store.BackendStateStore;
import io.skep.plans.core.store.Leases;
import io.skep.plans.core.store.ProcessIdentity;
import io.skep.plans.core.store.ServerLock;
import io.skep.plans.core.store.StateCodec;
import io.skep.plans.failure.StateLockedException;
import io.skep.plans.http.JdkHttpTransport;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The lock of an HTTP server never expires, so skep must not leave it behind and must be able to release it. */
class ServerLockTest {

    private static Backend shelf(StateServer server) {
        return new RemoteBackendAdapter(
                new HttpBackend(
                        server.settings(),
                        Map.of("authorization", "Bearer token"),
                        JdkHttpTransport.forBackend(Duration.ofSeconds(20))),
                new EagerPace());
    }

    private static BackendStateStore store(StateServer server) {
        return new BackendStateStore(
                shelf(server), new StateCodec(new ResourceTypes(List.of())), new EagerPace(), 3, Duration.ofHours(1));
    }

    private static void hold(StateServer server, ProcessIdentity process) {
        server.hold(new String(
                LockInfo.bytes(new ServerLock("stale-id", "write", "ann", "", Optional.of(process))),
                StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @CsvSource({"1, 0, true", "3, 0, true", "0, 1, true", "1, 1, true", "1, 0, false", "0, 1, false"})
    void failed_lock_requests_leave_no_lock(int unlocks, int lockAnswers, boolean described) throws IOException {
        try (StateServer server = new StateServer(false, true)) {
            server.describesLocks = described;
            server.failLocking(unlocks, lockAnswers);

            assertThat(shelf(server).keep("state-0.json", new byte[] {1})).isTrue();

            assertThat(server.isLocked()).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void the_lock_of_a_dead_process_is_released_by_the_next_write(boolean entityTags) throws IOException {
        try (StateServer server = new StateServer(entityTags, true)) {
            shelf(server).keep("state-0.json", new byte[0]);
            ProcessIdentity here = ProcessIdentity.now();
            hold(
                    server,
                    new ProcessIdentity(here.machineName(), here.machine(), here.boot(), here.ids(), Integer.MAX_VALUE, 1));

            assertThat(shelf(server).keep("state-1.json", new byte[0])).isTrue();

            assertThat(server.isLocked()).isFalse();
        }
    }

    @ParameterizedTest
    @CsvSource({"true, stale-id", "false, unknown"})
    void keeps_the_lock_of_another_machine_until_it_is_force_unlocked(boolean described, String id) throws Exception {
        try (StateServer server = new StateServer(false, true)) {
            server.describesLocks = described;
            hold(server, new ProcessIdentity("runner", "another-machine", "boot", "ids", 7, 1));
            BackendStateStore store = store(server);

            assertThatThrownBy(() -> store.lock("apply", Duration.ZERO))
                    .isInstanceOf(StateLockedException.class)
                    .hasMessageContaining("skep force-unlock " + id);
            store.leases().force(store.leases().serverLock().orElseThrow());

            store.lock("apply", Duration.ZERO).close();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void either_id_releases_both_locks_of_one_process(boolean byLease) throws Exception {
        try (StateServer server = new StateServer(false, true);
                StateLock _ = store(server).lock("apply", Duration.ZERO)) {
            hold(server, ProcessIdentity.now());
            Leases leases = store(server).leases();

            if (byLease) {
                leases.force(leases.holder().orElseThrow().record().id());
            } else {
                leases.force(leases.serverLock().orElseThrow());
            }

            assertThat(leases.holder()).isEmpty();
            assertThat(server.isLocked()).isFalse();
        }
    }
}
