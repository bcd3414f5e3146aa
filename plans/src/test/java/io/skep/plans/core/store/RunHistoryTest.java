package io.skep.plans.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.apply.ReleaseOrigin;
import io.skep.plans.backends.local.LocalBackend;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.state.RunChange;
import io.skep.plans.core.state.RunFinding;
import io.skep.plans.core.state.RunOrigin;
import io.skep.plans.core.state.RunRecord;
import io.skep.plans.core.state.RunRelease;
import io.skep.plans.core.state.State;
import io.skep.plans.fake.FakePace;
import io.skep.plans.local.GitCommit;
import io.skep.plans.release.Release;
import io.skep.plans.resource.Address;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunHistoryTest {
    private static final RunChange CREATE = RunChange.of(RunChange.Action.CREATE, Address.of("host", "a"), "");

    private final StateCodec codec = new StateCodec(new ResourceTypes(List.of()));
    private Backend backend;
    private BackendStateStore store;

    @BeforeEach
    void setUp(@TempDir Path directory) {
        backend = new LocalBackend(directory);
        store = new BackendStateStore(backend, codec, new FakePace(), 3, Duration.ofMinutes(1));
    }

    private static RunRecord fixture(long serial) {
        return new RunRecord(
                serial,
                new RunOrigin("apply", "ann", "hive", "https://ci.example/jobs/7", "0.1.0"),
                4711,
                true,
                Instant.parse("2026-01-01T00:00:00Z"),
                Optional.of(Instant.parse("2026-01-01T00:01:30Z")),
                RunRecord.Outcome.FAILED,
                List.of(
                        CREATE,
                        new RunChange(
                                RunChange.Action.UPDATE,
                                Address.of("service", "web"),
                                List.of("image"),
                                "",
                                RunChange.Progress.FAILED,
                                "")),
                0,
                List.of(),
                List.of());
    }

    @Test
    void reads_format_1() throws IOException, InterruptedException {
        try (InputStream stored = Objects.requireNonNull(getClass().getResourceAsStream("run-1.json"))) {
            backend.put("run-1.json", stored.readAllBytes());
        }

        assertThat(store.history().find(1).runs()).containsExactly(fixture(1));
    }

    @Test
    void reads_format_2() throws IOException, InterruptedException {
        try (InputStream stored = Objects.requireNonNull(getClass().getResourceAsStream("run-2.json"))) {
            backend.put("run-2.json", stored.readAllBytes());
        }
        RunFinding drained = RunFinding.about(
                Address.of("host", "a"),
                RunFinding.Verdict.UNMET,
                RunFinding.Thing.NODE,
                RunFinding.Happening.DRAINED,
                "node a is still drained");

        assertThat(store.history().find(2).runs()).containsExactly(fixture(2).withFindings(List.of(drained)));
    }

    @Test
    void reads_format_3() throws IOException, InterruptedException {
        try (InputStream stored = Objects.requireNonNull(getClass().getResourceAsStream("run-3.json"))) {
            backend.put("run-3.json", stored.readAllBytes());
        }

        assertThat(store.history().find(3).runs())
                .containsExactly(fixture(3).withImage(Address.of("service", "web"), "web:2@sha256:" + "ab".repeat(32)));
    }

    @Test
    void reads_format_4() throws IOException, InterruptedException {
        try (InputStream stored = Objects.requireNonNull(getClass().getResourceAsStream("run-4.json"))) {
            backend.put("run-4.json", stored.readAllBytes());
        }
        ReleaseOrigin origin = new ReleaseOrigin(
                Optional.of(new GitCommit("ab".repeat(20), true)), "ann", Instant.parse("2026-01-01T00:00:00Z"));

        assertThat(store.history().find(4).runs().getFirst().releases())
                .containsExactly(new RunRelease("service web", new Release(2, 1, Optional.of(origin)), false));
    }

    @Test
    void a_record_of_a_newer_format_is_a_warning_that_hides_no_other_run() throws InterruptedException {
        store.history().write(fixture(1));
        backend.put("run-2.json", "{\"format_version\": 5}".getBytes(StandardCharsets.UTF_8));

        RunHistory.Listing listing = store.history().newest(5);

        assertThat(listing.runs()).containsExactly(fixture(1));
        assertThat(listing.warnings()).singleElement().asString().contains("run-2.json was written by a newer skep");
    }

    @Test
    void retains_the_newest_runs() throws InterruptedException {
        for (int serial = 1; serial <= 104; serial++) {
            store.history().write(fixture(serial));
        }
        State state = store.supersede(new State("lineage", 104, "shop", new TreeMap<>(), new TreeMap<>()));
        store.replace(state, state);

        List<RunRecord> runs = store.history().newest(1000).runs();
        assertThat(runs).hasSize(RunHistory.RETAINED_RUNS);
        assertThat(runs.getFirst().serial()).isEqualTo(106);
        assertThat(runs.getLast().serial()).isEqualTo(7);
    }

    @Test
    void bounds_the_changes_of_a_run_and_cannot_tell_whether_one_without_a_lock_has_ended()
            throws InterruptedException {
        store.openJournal(store.create("shop", "lineage"), "shop", "plan")
                .announce(Collections.nCopies(RunRecord.MAX_CHANGES + 3, CREATE));

        RunRecord run = store.history().find(1).runs().getFirst();

        assertThat(run.changes()).hasSize(RunRecord.MAX_CHANGES);
        assertThat(run.omittedChanges()).isEqualTo(3);
        assertThat(run.outcome()).isEqualTo(RunRecord.Outcome.UNKNOWN);
    }
}
