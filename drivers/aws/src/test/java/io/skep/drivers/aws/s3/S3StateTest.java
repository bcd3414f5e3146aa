package io.skep.drivers.aws.s3;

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
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("long")
class S3StateTest extends StateStoreContract {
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
    protected Backend backend() {
        EagerPace eagerPace = new EagerPace();
        return new RemoteBackendAdapter(bucket.client(), eagerPace, _ -> {});
    }

    @ParameterizedTest
    @EnumSource
    void journals_each_entry_once_despite_a_write_fault(StrictBucket.Fault fault) {
        BackendStateStore store = store();
        State state = store.create("shop", "lineage");
        bucket.injectFault(fault);
        Journal journal = store.openJournal(state, "shop", "plan");
        for (int number = 0; number < 4; number++) {
            bucket.injectFault(fault);
            journal.append(List.of(new JournalEntry.Closed("round " + number)));
        }
        bucket.injectFault(fault);
        journal.close(new State("lineage", 1, "shop", state.resources(), state.outputs()));

        assertThat(store().load().orElseThrow().serial()).isEqualTo(1);
        assertThat(backend().read("journal-1.jsonl").orElseThrow()).asString().hasLineCount(6);
    }

    @Test
    void reports_a_backend_that_stays_unavailable() {
        BackendStateStore store = store();
        State state = store.create("shop", "lineage");
        Journal journal = store.openJournal(state, "shop", "plan");
        for (int attempt = 0; attempt < 6; attempt++) {
            bucket.injectFault(StrictBucket.Fault.SLOW_DOWN);
        }

        assertThatThrownBy(() -> journal.append(List.of(new JournalEntry.Closed("x"))))
                .isInstanceOf(UncheckedIOException.class)
                .hasMessageContaining("s3://hives/shop one")
                .hasMessageContaining("503 SlowDown");
    }

    @Test
    void a_holder_whose_lease_expired_is_replaced_and_cannot_write() throws Exception {
        BackendStateStore stalled = store();
        State state = stalled.create("shop", "lineage");
        try (StateLock _ = stalled.lock("apply", Duration.ZERO)) {
            Journal journal = stalled.openJournal(state, "shop", "plan");
            clock.pause(LEASE.plusSeconds(1));
            try (StateLock _ = store().lock("apply", Duration.ZERO)) {
                assertThatThrownBy(() -> journal.append(List.of(new JournalEntry.Closed("late"))))
                        .isInstanceOf(StateLockedException.class);
            }
        }
    }
}
