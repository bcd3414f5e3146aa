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
import io.skep.plans.core.state.State;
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

    private static final StateEncryption ENCRYPTION = StateEncryption.with(new Passphrase("correct horse battery"));
    private static final StateCodec TEXTS = new StateCodec(new ResourceTypes(List.of()), ENCRYPTION);
    private static final String KEY = "keys/a_ed25519";
    private static final Address HOST = Address.of("host", "a");
    private static final Entries SPEC = Entries.NONE.with("size", Values.text("canary"));
    private static final JournalEntry BEGUN = new JournalEntry.Begun(
            "host.a/1-make", HOST, "Make a", Optional.of(new Intent(ResourceStatus.MAKING, true, SPEC, new TreeSet<>())));
    private static final JournalEntry SETTLED =
            new JournalEntry.Settled(ResourceState.settled(HOST, SPEC, Entries.NONE, new TreeSet<>()));

    protected final FakePace pace = new FakePace();

    /** Returns a new client for the backend, as another process would have. The backend is initially empty. */
    protected abstract Backend shelf();

    protected final BackendStateStore store() {
        return new BackendStateStore(shelf(), TEXTS, pace, 3, LEASE);
    }

    private State begun() {
        return store().begin("shop", "lineage");
    }

    private State now() {
        return store().load().orElseThrow();
    }

    @Test
    void initializes_a_state_only_once() {
        assertThat(store().load()).isEmpty();
        State state = begun();

        assertThat(now()).isEqualTo(state);
        assertThatThrownBy(this::begun).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void loads_journaled_entries_before_and_after_the_journal_is_closed() {
        Journal journal = store().open(begun(), "shop", "plan");
        journal.append(List.of(BEGUN));
        assertThat(now().recorded(HOST).orElseThrow().pending()).isTrue();
        journal.append(List.of(SETTLED, new JournalEntry.Closed("complete")));
        State after = now();
        journal.close(after);

        assertThat(after.serial()).isEqualTo(1);
        assertThat(now()).isEqualTo(after);
        assertThat(now().recorded(HOST).orElseThrow().spec()).isEqualTo(SPEC);
    }

    @Test
    void resumes_from_the_journal_after_a_crash() {
        store().open(begun(), "shop", "plan").append(List.of(BEGUN));
        State left = now();

        Journal next = store().open(left, "shop", "plan");

        assertThat(next.serial()).isEqualTo(2);
        assertThat(now().resources()).isEqualTo(left.resources());
    }

    @Test
    void stores_only_encrypted_content() {
        Journal journal = store().open(begun(), "shop", "plan");
        journal.append(List.of(BEGUN, SETTLED));
        journal.close(now());

        for (String name : shelf().names()) {
            String text = new String(shelf().read(name).orElseThrow(), StandardCharsets.UTF_8);
            assertThat(text).as(name).doesNotContain("canary").contains("argon2id");
        }
    }

    @Test
    void shares_generated_keys_encrypted_and_deletes_them_with_their_host(
            @TempDir Path first, @TempDir Path second) throws Exception {
        BackendStateStore store = checkout(first);
        try (StateLock _ = store.lock("apply", Duration.ZERO)) {
            Journal journal = store.open(store.begin("shop", "lineage"), "shop", "plan");
            Files.createDirectories(first.resolve("keys"));
            Files.writeString(first.resolve(KEY), "first private key");
            journal.append(List.of(BEGUN));
            checkout(second).load();
            assertThat(second.resolve(KEY)).as("before the apply has ended").hasContent("first private key");

            Files.writeString(first.resolve(KEY), "second private key");
            journal.append(List.of(SETTLED, new JournalEntry.Closed("complete")));
            journal.close(now());
        }

        checkout(second).load();
        assertThat(second.resolve(KEY)).hasContent("second private key");
        assertThat(ObjectName.KEYS.numbersIn(shelf().names())).containsExactly(2L);
        assertThat(shelf().read("keys-2.json").orElseThrow())
                .asString()
                .contains("argon2id")
                .doesNotContain("private key");

        try (StateLock _ = store.lock("destroy", Duration.ZERO)) {
            Journal journal = store.open(now(), "shop", "plan");
            Files.delete(first.resolve(KEY));
            journal.append(List.of(new JournalEntry.Gone(HOST), new JournalEntry.Closed("complete")));
            journal.close(now());
        }

        checkout(second).load();
        assertThat(second.resolve(KEY)).doesNotExist();
    }

    private BackendStateStore checkout(Path directory) {
        return store().sharingKeys(new KeyDirectory(directory), ENCRYPTION, new KeyUsage() {
            @Override
            public boolean hasCurrentCa(State state) {
                return false;
            }

            @Override
            public boolean needs(State state, String file) {
                return file.equals(KEY) && state.recorded(HOST).isPresent();
            }
        });
    }

    @Test
    void rejects_a_second_journal_for_the_same_serial() {
        State state = begun();
        store().open(state, "shop", "plan");

        assertThatThrownBy(() -> store().open(state, "shop", "plan")).isInstanceOf(StateLockedException.class);
    }

    @Test
    void replace_increments_the_serial_and_rejects_a_stale_state() {
        State old = begun();
        State changed = store().replace(old, old.with(ResourceState.settled(HOST, SPEC, Entries.NONE, new TreeSet<>())));

        assertThat(changed.serial()).isEqualTo(1);
        assertThat(now()).isEqualTo(changed);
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
        State state = begun();
        BackendStateStore frozen = store();
        try (StateLock _ = frozen.lock("apply", Duration.ZERO)) {
            Journal journal = frozen.open(state, "shop", "plan");
            journal.append(List.of(BEGUN));
            store().leases()
                    .force(store().leases().holder().orElseThrow().record().id());
            BackendStateStore other = store();
            try (StateLock _ = other.lock("apply", Duration.ZERO)) {
                other.open(now(), "shop", "plan").append(List.of(SETTLED));

                assertThatThrownBy(() -> journal.append(List.of(new JournalEntry.Gone(HOST))))
                        .isInstanceOf(StateLockedException.class);
                assertThatThrownBy(() -> journal.close(state)).isInstanceOf(StateLockedException.class);
                assertThatThrownBy(() -> frozen.open(state, "shop", "plan")).isInstanceOf(StateLockedException.class);
            }
        }
        assertThat(now().serial()).isEqualTo(2);
        assertThat(now().recorded(HOST).orElseThrow().pending()).isFalse();
    }

    @Test
    void retains_only_the_latest_generations() {
        State state = begun();
        for (int round = 0; round < 5; round++) {
            state = store().replace(state, state);
        }

        assertThat(store().generations().list())
                .extracting(Generations.Generation::serial)
                .containsExactly(3L, 4L, 5L);
        assertThat(store().generations().at(4).serial()).isEqualTo(4);
    }

    @Test
    void rejects_a_snapshot_from_a_newer_skep() {
        begun();
        String name = ObjectName.SNAPSHOT.of(0);
        String newer = new String(shelf().read(name).orElseThrow(), StandardCharsets.UTF_8)
                .replace("{\"sealed\":1", "{\"sealed\":2");
        shelf().put(name, newer.getBytes(StandardCharsets.UTF_8));

        assertThatThrownBy(this::now).isInstanceOf(UserError.class).hasMessageContaining("newer skep");
    }

    @Test
    void rejects_a_swapped_or_tampered_snapshot() {
        State state = store().replace(begun(), now());
        store().replace(state, state);
        byte[] older = shelf().read(ObjectName.SNAPSHOT.of(1)).orElseThrow();

        shelf().put(ObjectName.SNAPSHOT.of(2), older);
        assertThatThrownBy(this::now).isInstanceOf(UserError.class).hasMessageContaining("state-2.json");
        older[older.length - 2] ^= 1;
        shelf().put(ObjectName.SNAPSHOT.of(2), older);
        assertThatThrownBy(this::now).isInstanceOf(UserError.class).hasMessageContaining("without the key");
    }
}
