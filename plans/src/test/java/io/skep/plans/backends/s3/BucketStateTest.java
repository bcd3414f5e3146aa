package io.skep.plans.backends.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.backends.remote.EagerPace;
import io.skep.plans.backends.remote.RemoteBackendAdapter;
import io.skep.plans.core.state.Journal;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateLock;
import io.skep.plans.core.store.Backend;
import io.skep.plans.core.store.BackendStateStore;
import io.skep.plans.core.store.StateStoreContract;
import io.skep.plans.failure.StateLockedException;
import io.skep.plans.http.JdkHttpTransport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class BucketStateTest extends StateStoreContract {
    private StrictBucket bucket;

    @BeforeEach
    void start() throws IOException {
        bucket = new StrictBucket();
    }

    @AfterEach
    void stop() {
        bucket.close();
    }

    @Override
    protected Backend shelf() {
        EagerPace eager = new EagerPace();
        return new RemoteBackendAdapter(
                new S3Backend(
                        bucket.settings(),
                        StrictBucket.CREDENTIALS,
                        JdkHttpTransport.forBackend(Duration.ofSeconds(20)),
                        eager),
                eager);
    }

    @ParameterizedTest
    @EnumSource
    void journals_each_entry_once_despite_a_write_fault(StrictBucket.Fault fault) {
        BackendStateStore store = store();
        State state = store.begin("shop", "lineage");
        bucket.fail(fault);
        Journal journal = store.open(state, "shop", "plan");
        for (int number = 0; number < 4; number++) {
            bucket.fail(fault);
            journal.append(List.of(new JournalEntry.Closed("round " + number)));
        }
        bucket.fail(fault);
        journal.close(new State("lineage", 1, "shop", state.resources(), state.outputs()));

        assertThat(store().load().orElseThrow().serial()).isEqualTo(1);
        assertThat(shelf().read("journal-1.jsonl").orElseThrow()).asString().hasLineCount(6);
    }

    @Test
    void reports_a_backend_that_stays_unavailable() {
        BackendStateStore store = store();
        State state = store.begin("shop", "lineage");
        Journal journal = store.open(state, "shop", "plan");
        for (int tries = 0; tries < 6; tries++) {
            bucket.fail(StrictBucket.Fault.SLOW_DOWN);
        }

        assertThatThrownBy(() -> journal.append(List.of(new JournalEntry.Closed("x"))))
                .isInstanceOf(UncheckedIOException.class)
                .hasMessageContaining("s3://hives/shop one")
                .hasMessageContaining("503 SlowDown");
    }

    @Test
    void a_holder_whose_lease_expired_is_replaced_and_cannot_write() throws Exception {
        BackendStateStore frozen = store();
        State state = frozen.begin("shop", "lineage");
        try (StateLock _ = frozen.lock("apply", Duration.ZERO)) {
            Journal journal = frozen.open(state, "shop", "plan");
            pace.pause(LEASE.plusSeconds(1));
            try (StateLock _ = store().lock("apply", Duration.ZERO)) {
                assertThatThrownBy(() -> journal.append(List.of(new JournalEntry.Closed("late"))))
                        .isInstanceOf(StateLockedException.class);
            }
        }
    }
}
