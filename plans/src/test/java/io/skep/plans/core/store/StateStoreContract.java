package io.skep.plans.core.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.encryption.Passphrase;
import io.skep.plans.core.encryption.StateEncryption;
import io.skep.plans.core.keys.KeyDirectory;
import io.skep.plans.core.keys.KeyUsage;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.state.Intent;
import io.skep.plans.core.state.Journal;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.core.state.RunChange;
import io.skep.plans.core.state.RunRecord;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateFilter;
import io.skep.plans.core.state.StateLock;
import io.skep.plans.failure.StateLockedException;
import io.skep.plans.failure.UserError;
import io.skep.plans.fake.FakePace;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The tests that the state store must pass on every backend. The state is encrypted, so the backend never holds
 * plaintext.
 */
public abstract class StateStoreContract {
    protected static final Duration LEASE = Duration.ofSeconds(60);

    private static final StateEncryption ENCRYPTION =
            new StateEncryption(Optional.of(new Passphrase("correct horse battery")), List.of(), false);
    private static final StateCodec CODEC = new StateCodec(new ResourceTypes(List.of()), ENCRYPTION);
    private static final String KEY = "keys/a_ed25519";
    private static final Address HOST = Address.of("host", "a");
    private static final Entries SPEC = Entries.NONE.with("size", Values.text("canary"));
    private static final JournalEntry BEGUN = new JournalEntry.Begun(
            "host.a/1-make",
            HOST,
            "Make a",
            Optional.of(new Intent(ResourceStatus.CREATING, true, SPEC, new TreeSet<>())));
    private static final JournalEntry SETTLED =
            new JournalEntry.Settled(ResourceState.settled(HOST, SPEC, Entries.NONE, new TreeSet<>()));

    protected final FakePace clock = new FakePace();

    /** Returns a new client for the backend, as another process would have. The backend is initially empty. */
    protected abstract Backend backend();

    protected final BackendStateStore store() {
        return new BackendStateStore(backend(), CODEC, clock, 3, LEASE);
    }

    private State initializeState() {
        return store().create("shop", "lineage");
    }

    private State currentState() {
        return store().load().orElseThrow();
    }

    @Test
    void initializes_a_state_only_once() {
        assertThat(store().load()).isEmpty();
        State state = initializeState();

        assertThat(currentState()).isEqualTo(state);
        assertThatThrownBy(this::initializeState).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void loads_journaled_entries_before_and_after_the_journal_is_closed() {
        Journal journal = store().openJournal(initializeState(), "shop", "plan");
        journal.append(List.of(BEGUN));
        assertThat(currentState().resource(HOST).orElseThrow().isPending()).isTrue();
        journal.append(List.of(SETTLED, new JournalEntry.Closed("complete")));
        State after = currentState();
        journal.close(after);

        assertThat(after.serial()).isEqualTo(1);
        assertThat(currentState()).isEqualTo(after);
        assertThat(currentState().resource(HOST).orElseThrow().spec()).isEqualTo(SPEC);
    }

    @Test
    void a_cleanup_rewrites_the_earlier_snapshots_and_the_journals() {
        Journal journal = store().openJournal(initializeState(), "shop", "plan");
        journal.append(List.of(BEGUN));
        journal.append(List.of(SETTLED, new JournalEntry.Closed("complete")));
        journal.close(currentState());
        store().requestCleanup();
        State current = store().replace(currentState(), currentState());
        StateFilter filter = new StateFilter((_, _) -> Entries.NONE, (_, output) -> output, message -> message);
        assertThat(store().needsCleanup()).isTrue();

        assertThat(store().cleanGenerations(current, filter)).isEmpty();

        Generations generations = store().generations();
        assertThat(generations.stateAt(1).resource(HOST).orElseThrow().spec()).isEqualTo(Entries.NONE);
        assertThat(generations.readJournal(1)).contains(filter.apply(BEGUN), filter.apply(SETTLED));
        assertThat(currentState()).isEqualTo(current);
        assertThat(store().needsCleanup()).isFalse();
    }

    @Test
    void resumes_from_the_journal_after_a_crash() {
        store().openJournal(initializeState(), "shop", "plan").append(List.of(BEGUN));
        State afterCrash = currentState();

        Journal next = store().openJournal(afterCrash, "shop", "plan");

        assertThat(next.serial()).isEqualTo(2);
        assertThat(currentState().resources()).isEqualTo(afterCrash.resources());
    }

    @Test
    void the_history_shows_a_run_while_it_holds_the_lock_and_after_it_was_abandoned() throws InterruptedException {
        BackendStateStore store = store();
        RunChange create = RunChange.of(RunChange.Action.CREATE, HOST, "");
        try (StateLock _ = store.lock("apply", Duration.ZERO)) {
            Journal journal = store.openJournal(store.create("shop", "lineage"), "shop", "plan");
            journal.announce(List.of(create));
            journal.append(List.of(BEGUN));
            assertThat(store().history().newest(5).runs())
                    .extracting(RunRecord::outcome)
                    .containsExactly(RunRecord.Outcome.RUNNING);
        }
        store().replace(currentState(), currentState());
        backend().remove(ObjectName.JOURNAL.of(1));

        List<RunRecord> runs = store().history().newest(5).runs();
        assertThat(runs)
                .extracting(RunRecord::outcome)
                .containsExactly(RunRecord.Outcome.SUCCEEDED, RunRecord.Outcome.KILLED);
        assertThat(runs.getLast().changes()).containsExactly(create.withProgress(RunChange.Progress.STARTED));
    }

    @Test
    void stores_only_encrypted_content() {
        Journal journal = store().openJournal(initializeState(), "shop", "plan");
        journal.append(List.of(BEGUN, SETTLED));
        journal.close(currentState());

        for (String name : backend().names()) {
            String text = new String(backend().read(name).orElseThrow(), StandardCharsets.UTF_8);
            assertThat(text).as(name).doesNotContain("canary").contains("argon2id");
        }
    }

    @Test
    void shares_generated_keys_encrypted_and_deletes_them_with_their_host(@TempDir Path first, @TempDir Path second)
            throws Exception {
        BackendStateStore store = checkout(first);
        try (StateLock _ = store.lock("apply", Duration.ZERO)) {
            Journal journal = store.openJournal(store.create("shop", "lineage"), "shop", "plan");
            Files.createDirectories(first.resolve("keys"));
            Files.writeString(first.resolve(KEY), "first private key");
            journal.append(List.of(BEGUN));
            checkout(second).load();
            assertThat(second.resolve(KEY)).as("before the apply has ended").hasContent("first private key");

            Files.writeString(first.resolve(KEY), "second private key");
            journal.append(List.of(SETTLED, new JournalEntry.Closed("complete")));
            journal.close(currentState());
        }

        checkout(second).load();
        assertThat(second.resolve(KEY)).hasContent("second private key");
        assertThat(ObjectName.KEYS.numbersIn(backend().names())).containsExactly(2L);
        assertThat(backend().read("keys-2.json").orElseThrow())
                .asString()
                .contains("argon2id")
                .doesNotContain("private key");

        try (StateLock _ = store.lock("destroy", Duration.ZERO)) {
            Journal journal = store.openJournal(currentState(), "shop", "plan");
            Files.delete(first.resolve(KEY));
            journal.append(List.of(new JournalEntry.Gone(HOST), new JournalEntry.Closed("complete")));
            journal.close(currentState());
        }

        checkout(second).load();
        assertThat(second.resolve(KEY)).doesNotExist();
    }

    private BackendStateStore checkout(Path directory) {
        return store().withSharedKeys(new KeyDirectory(directory), ENCRYPTION, new KeyUsage() {
            @Override
            public boolean hasCurrentCa(State state) {
                return false;
            }

            @Override
            public boolean isInUse(State state, String file) {
                return file.equals(KEY) && state.resource(HOST).isPresent();
            }
        });
    }

    @Test
    void rejects_a_second_journal_for_the_same_serial() {
        State state = initializeState();
        store().openJournal(state, "shop", "plan");

        assertThatThrownBy(() -> store().openJournal(state, "shop", "plan")).isInstanceOf(StateLockedException.class);
    }

    @Test
    void replace_increments_the_serial_and_rejects_a_stale_state() {
        State old = initializeState();
        State changed =
                store().replace(old, old.with(ResourceState.settled(HOST, SPEC, Entries.NONE, new TreeSet<>())));

        assertThat(changed.serial()).isEqualTo(1);
        assertThat(currentState()).isEqualTo(changed);
        assertThatThrownBy(() -> store().replace(old, old)).isInstanceOf(StateLockedException.class);
    }

    @Test
    void reports_the_lock_holder_to_a_second_process() throws Exception {
        try (StateLock _ = store().lock("apply", Duration.ZERO)) {
            assertThatThrownBy(() -> store().lock("plan", Duration.ofSeconds(3)))
                    .isInstanceOf(StateLockedException.class)
                    .hasMessageContaining("apply by " + System.getProperty("user.name"))
                    .hasMessageContaining("Waited 3s");
        }
        store().lock("plan", Duration.ZERO).close();
        assertThat(store().leases().holder()).isEmpty();
    }

    @Test
    void rejects_writes_after_a_forced_unlock() throws Exception {
        State state = initializeState();
        BackendStateStore stalled = store();
        try (StateLock _ = stalled.lock("apply", Duration.ZERO)) {
            Journal journal = stalled.openJournal(state, "shop", "plan");
            journal.append(List.of(BEGUN));
            store().leases()
                    .forceUnlock(
                            store().leases().holder().orElseThrow().record().id());
            BackendStateStore other = store();
            try (StateLock _ = other.lock("apply", Duration.ZERO)) {
                other.openJournal(currentState(), "shop", "plan").append(List.of(SETTLED));

                assertThatThrownBy(() -> journal.append(List.of(new JournalEntry.Gone(HOST))))
                        .isInstanceOf(StateLockedException.class);
                assertThatThrownBy(() -> journal.close(state)).isInstanceOf(StateLockedException.class);
                assertThatThrownBy(() -> stalled.openJournal(state, "shop", "plan"))
                        .isInstanceOf(StateLockedException.class);
            }
        }
        assertThat(currentState().serial()).isEqualTo(2);
        assertThat(currentState().resource(HOST).orElseThrow().isPending()).isFalse();
    }

    @Test
    void retains_only_the_latest_generations() {
        State state = initializeState();
        for (int round = 0; round < 5; round++) {
            state = store().replace(state, state);
        }

        assertThat(store().generations().list())
                .extracting(Generations.Generation::serial)
                .containsExactly(3L, 4L, 5L);
        assertThat(store().generations().stateAt(4).serial()).isEqualTo(4);
    }

    @Test
    void rejects_a_snapshot_from_a_newer_skep() {
        initializeState();
        String name = ObjectName.SNAPSHOT.of(0);
        String newer = new String(backend().read(name).orElseThrow(), StandardCharsets.UTF_8)
                .replace("{\"sealed\":1", "{\"sealed\":2");
        backend().put(name, newer.getBytes(StandardCharsets.UTF_8));

        assertThatThrownBy(this::currentState).isInstanceOf(UserError.class).hasMessageContaining("newer skep");
    }

    @Test
    void rejects_a_swapped_or_tampered_snapshot() {
        State state = store().replace(initializeState(), currentState());
        store().replace(state, state);
        byte[] older = backend().read(ObjectName.SNAPSHOT.of(1)).orElseThrow();

        backend().put(ObjectName.SNAPSHOT.of(2), older);
        assertThatThrownBy(this::currentState).isInstanceOf(UserError.class).hasMessageContaining("state-2.json");
        older[older.length - 2] ^= 1;
        backend().put(ObjectName.SNAPSHOT.of(2), older);
        assertThatThrownBy(this::currentState)
                .isInstanceOf(UserError.class)
                .hasMessageContaining("without the encryption key");
    }
}
