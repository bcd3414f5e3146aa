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
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.StateLockedException;
import io.skep.plans.http.JdkHttpTransport;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The lock of an HTTP server never expires, so skep must not leave it behind and must be able to release it. */
class ServerLockTest {

    private static Backend backend(StateServer server) {
        return new RemoteBackendAdapter(
                new HttpBackend(
                        server.settings(),
                        Map.of("authorization", "Bearer token"),
                        JdkHttpTransport.forBackend(Duration.ofSeconds(20))),
                new EagerPace(),
                _ -> {});
    }

    private static BackendStateStore store(StateServer server) {
        return new BackendStateStore(
                backend(server), new StateCodec(new ResourceTypes(List.of())), new EagerPace(), 3, Duration.ofHours(1));
    }

    private static void lockAs(StateServer server, ProcessIdentity process) {
        server.holdLock(new String(
                HttpLock.toLockInfo(new ServerLock("stale-id", "write", "ann", "", Optional.of(process))),
                StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @CsvSource({"1, 0, true", "3, 0, true", "0, 1, true", "1, 1, true", "1, 0, false", "0, 1, false"})
    void failed_lock_requests_leave_no_lock(int failingUnlocks, int lostLockResponses, boolean describesLocks)
            throws IOException {
        try (StateServer server = new StateServer(false, true)) {
            server.describesLocks = describesLocks;
            server.failLocking(failingUnlocks, lostLockResponses);

            assertThat(backend(server).create("state-0.json", new byte[] {1})).isTrue();

            assertThat(server.isLocked()).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void the_lock_of_a_dead_process_is_released_by_the_next_write(boolean entityTags) throws IOException {
        try (StateServer server = new StateServer(entityTags, true)) {
            backend(server).create("state-0.json", new byte[0]);
            ProcessIdentity current = ProcessIdentity.current();
            lockAs(
                    server,
                    new ProcessIdentity(
                            current.machineName(),
                            current.machineId(),
                            current.bootId(),
                            current.pidNamespace(),
                            Integer.MAX_VALUE,
                            1));

            assertThat(backend(server).create("state-1.json", new byte[0])).isTrue();

            assertThat(server.isLocked()).isFalse();
        }
    }

    @ParameterizedTest
    @CsvSource({"true, stale-id", "false, unknown"})
    void keeps_the_lock_of_another_machine_until_it_is_force_unlocked(boolean describesLocks, String id)
            throws Exception {
        try (StateServer server = new StateServer(false, true)) {
            server.describesLocks = describesLocks;
            lockAs(server, new ProcessIdentity("runner", "another-machine", "boot", "ids", 7, 1));
            BackendStateStore store = store(server);

            assertThatThrownBy(() -> store.lock("apply", Duration.ZERO))
                    .isInstanceOf(StateLockedException.class)
                    .satisfies(locked -> assertThat(NextStep.of(locked)).endsWith(NextStep.skep("force-unlock", id)));
            store.leases().forceUnlock(store.leases().serverLock().orElseThrow());

            store.lock("apply", Duration.ZERO).close();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void either_id_releases_both_locks_of_one_process(boolean byLease) throws Exception {
        try (StateServer server = new StateServer(false, true);
                StateLock _ = store(server).lock("apply", Duration.ZERO)) {
            lockAs(server, ProcessIdentity.current());
            Leases leases = store(server).leases();

            if (byLease) {
                leases.forceUnlock(leases.holder().orElseThrow().record().id());
            } else {
                leases.forceUnlock(leases.serverLock().orElseThrow());
            }

            assertThat(leases.holder()).isEmpty();
            assertThat(server.isLocked()).isFalse();
        }
    }

    @Test
    void recognizes_its_own_lock_on_gitlab_after_lost_responses() throws IOException {
        try (StateServer server = new StateServer(false, true)) {
            server.imitatesGitLab = true;
            server.failLocking(1, 1);

            assertThat(backend(server).create("state-0.json", new byte[] {1})).isTrue();
            assertThat(server.isLocked()).isFalse();
        }
    }

    @Test
    void does_not_take_gitlabs_echo_of_its_request_for_the_holder() throws IOException {
        try (StateServer server = new StateServer(false, true)) {
            server.imitatesGitLab = true;
            lockAs(server, new ProcessIdentity("runner", "another-machine", "boot", "ids", 7, 1));
            Leases leases = store(server).leases();

            ServerLock stale = leases.serverLock().orElseThrow();

            assertThat(stale.id()).isEqualTo("stale-id");
            assertThat(stale.process()).isEmpty();
            leases.forceUnlock(stale);
            assertThat(server.isLocked()).isFalse();
        }
    }
}
