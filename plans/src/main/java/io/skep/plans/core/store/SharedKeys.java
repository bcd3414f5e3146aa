package io.skep.plans.core.store;

import io.skep.plans.core.encryption.StateEncryption;
import io.skep.plans.core.format.NewerFormatException;
import io.skep.plans.core.keys.KeyBundle;
import io.skep.plans.core.keys.KeyDirectory;
import io.skep.plans.core.keys.KeyUsage;
import io.skep.plans.core.state.Journal;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.core.state.RunChange;
import io.skep.plans.core.state.RunFinding;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.StateLockedException;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.local.GeneratedKeys;
import io.skep.plans.resource.Address;
import io.skep.plans.warning.PlanWarnings;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * Synchronizes the generated keys in the local data directory with those in the backend, so that everyone who uses the
 * state has them. The backend holds them in {@code keys-N.json}, always encrypted.
 *
 * <p>If a file differs, the backend's version takes precedence. Only a running apply replaces or deletes a file in the
 * backend; any other lock holder only adds missing files. Stale or damaged local files therefore cannot overwrite the
 * team's keys.
 */
public final class SharedKeys {
    private final Backend backend;
    private final StateEncryption encryption;
    private final KeyDirectory directory;
    private final KeyUsage usage;
    private final List<Diagnostic> warnings = new ArrayList<>();

    /** The numbers of the backend's bundles that could be decrypted and have this lineage. The next save deletes them. */
    private final List<Long> readableVersions = new ArrayList<>();

    private SortedMap<String, String> backendFiles = new TreeMap<>();
    private long latestVersion;
    private Runnable uploader = () -> {};

    SharedKeys(Backend backend, StateEncryption encryption, KeyDirectory directory, KeyUsage usage) {
        this.backend = backend;
        this.encryption = encryption;
        this.directory = directory;
        this.usage = usage;
    }

    /** Restores the keys after a state was read, and returns warnings. A lock holder also uploads keys that the backend is missing. */
    synchronized List<Diagnostic> syncAfterLoad(State state, Optional<LockFence> lock) {
        warnings.clear();
        download(state.lineage(), lock.isPresent());
        if (lock.isPresent() && encryption.isEnabled()) {
            SortedMap<String, String> files = withLocalAdditions(state);
            if (!files.equals(backendFiles)) {
                save(state, files, lock.get());
            }
        }
        return List.copyOf(warnings);
    }

    /** Restores the keys of a state that is too damaged to load. */
    synchronized void restoreAfterSalvage(State state) {
        download(state.lineage(), /* locked= */ false);
    }

    /**
     * Re-encrypts the bundle with the current encryption key, which the next snapshot will use too. If encryption is
     * off, downloads the keys and removes them from the backend.
     */
    synchronized void reencrypt(State state, LockFence fence) {
        download(state.lineage(), /* locked= */ true);
        if (encryption.isEnabled()) {
            SortedMap<String, String> files = withLocalAdditions(state);
            if (!files.isEmpty() || !readableVersions.isEmpty()) {
                save(state, files, fence);
            }
        } else {
            removeReadableVersions();
        }
    }

    /**
     * Wraps a journal so that new keys are saved before each entry is appended. Saving makes git ignore the keys and,
     * if the state is encrypted, uploads them. A step is therefore never recorded without the keys that it generated.
     */
    synchronized Journal withKeyUpload(Journal journal, State state, LockFence fence) {
        SortedMap<String, String> before = encryption.isEnabled() ? directory.read() : new TreeMap<>();
        Runnable upload = () -> {
            GeneratedKeys.keepOutOfGit(directory.path());
            if (encryption.isEnabled()) {
                uploadChanges(state, before, fence);
            }
        };
        uploader = upload;
        GeneratedKeys.register(directory.path(), upload);
        return new Journal() {
            @Override
            public long serial() {
                return journal.serial();
            }

            @Override
            public void announce(List<RunChange> planned) {
                journal.announce(planned);
            }

            @Override
            public void report(List<RunFinding> findings) {
                journal.report(findings);
            }

            @Override
            public void reportImage(Address service, String image) {
                journal.reportImage(service, image);
            }

            @Override
            public void append(List<JournalEntry> entries) {
                upload.run();
                journal.append(entries);
            }

            @Override
            public void close(State after) {
                stopUploading();
                journal.close(after);
                if (encryption.isEnabled()) {
                    removeUnused(after, fence);
                }
            }
        };
    }

    /** Unregisters the uploader that {@link #withKeyUpload} registered. */
    synchronized void stopUploading() {
        GeneratedKeys.unregister(directory.path(), uploader);
    }

    /** Returns the encrypted keys of the state that was last loaded, for {@code state pull}. */
    public synchronized Optional<String> export(State state) {
        SortedMap<String, String> files = encryption.isEnabled() ? withLocalAdditions(state) : new TreeMap<>();
        return files.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new String(new KeyBundle(state.lineage(), files).encrypt(encryption), StandardCharsets.UTF_8));
    }

    /**
     * Writes exported keys to the local data directory; the next write of the state uploads them. Keys that are already
     * in the backend take precedence, because those are the ones that the hosts trust, however old the pushed state is.
     */
    public synchronized void importKeys(String exported, String name) {
        KeyBundle bundle = KeyBundle.decrypt(exported.getBytes(StandardCharsets.UTF_8), name, encryption);
        download(bundle.lineage(), /* locked= */ true);
        SortedMap<String, String> files = new TreeMap<>(bundle.files());
        files.putAll(backendFiles);
        directory.restore(new KeyBundle(bundle.lineage(), files), /* synced= */ Set.of(), /* locked= */ true);
        directory.markSynced(new KeyBundle(bundle.lineage(), backendFiles));
    }

    /** Uploads the key files that are new or differ from {@code before}, and then updates {@code before} to match. */
    private synchronized void uploadChanges(State state, SortedMap<String, String> before, LockFence fence) {
        SortedMap<String, String> current = directory.read();
        if (current.equals(before)) {
            return;
        }
        SortedMap<String, String> files = new TreeMap<>(backendFiles);

        current.forEach((name, content) -> {
            if (!content.equals(before.get(name))) {
                files.put(name, content);
            }
        });
        if (!files.equals(backendFiles)) {
            save(state, files, fence);
        }
        before.clear();
        before.putAll(current);
    }

    /**
     * Removes a key from the backend if it is missing locally and no resource needs it. Both must hold, because the
     * local file may have been deleted by mistake.
     */
    private synchronized void removeUnused(State state, LockFence fence) {
        Set<String> local = directory.read().keySet();
        SortedMap<String, String> files = new TreeMap<>(backendFiles);
        files.keySet().removeIf(name -> !local.contains(name) && !usage.isInUse(state, name));
        if (!files.equals(backendFiles)) {
            save(state, files, fence);
        }
    }

    private SortedMap<String, String> withLocalAdditions(State state) {
        SortedMap<String, String> files = directory.read();
        // If the local CA is not the one that the state refers to, the local TLS files are outdated and must not be
        // uploaded.
        if (!backendFiles.keySet().containsAll(files.keySet()) && !usage.hasCurrentCa(state)) {
            files.keySet().removeIf(name -> name.startsWith(GeneratedKeys.TLS + "/"));
        }
        files.putAll(backendFiles);
        return files;
    }

    private void download(String lineage, boolean locked) {
        backendFiles = new TreeMap<>();
        readableVersions.clear();
        if (!encryption.isEnabled() && encryption.fallbacks().isEmpty()) {
            return;
        }
        Set<String> synced = directory.syncedVersions();
        Optional<KeyBundle> bundle = readLatestBundle(lineage, /* retry= */ true);
        if (bundle.isEmpty()) {
            return;
        }
        backendFiles = bundle.get().files();
        try {
            // Without encryption, local changes are never uploaded, so the backend's copy may be the outdated one. In
            // that case, restore as if unlocked, which keeps local changes.
            warnings.addAll(directory.restore(bundle.get(), synced, locked && encryption.isEnabled()));
        } catch (UncheckedIOException e) {
            if (locked) {
                throw e;
            }
            // Commands such as output need no keys, and work in a read-only checkout.
            warnings.add(PlanWarnings.STORED_KEYS_UNAVAILABLE.of(
                    "The keys stored with the state were not restored. " + e.getMessage()));
        }
    }

    /**
     * Reads the newest readable bundle of a lineage. A killed run can leave older bundles behind. The readable ones are
     * remembered so that the next save deletes them; a bundle that cannot be decrypted is never deleted.
     */
    private Optional<KeyBundle> readLatestBundle(String lineage, boolean retry) {
        SortedSet<Long> numbers = ObjectName.KEYS.numbersIn(backend.names());
        latestVersion = numbers.isEmpty() ? 0 : numbers.last();
        Optional<KeyBundle> found = Optional.empty();
        for (long number : numbers.reversed()) {
            String name = ObjectName.KEYS.of(number);
            Optional<byte[]> bytes = backend.read(name);
            if (bytes.isEmpty() && found.isEmpty() && retry) {
                // A running apply has replaced the bundle since the listing.
                return readLatestBundle(lineage, /* retry= */ false);
            }
            try {
                Optional<KeyBundle> bundle = bytes.map(
                                content -> KeyBundle.decrypt(content, backend.location() + "/" + name, encryption))
                        .filter(candidate -> candidate.lineage().equals(lineage));
                bundle.ifPresent(_ -> readableVersions.add(number));
                found = found.or(() -> bundle);
            } catch (NewerFormatException e) {
                throw e;
            } catch (UserError e) {
                if (found.isEmpty()) {
                    warnings.add(PlanWarnings.STORED_KEYS_UNAVAILABLE.of(
                            "The keys stored with the state cannot be read. " + e.getMessage()));
                }
            }
        }
        return found;
    }

    private void save(State state, SortedMap<String, String> files, LockFence fence) {
        KeyBundle bundle = new KeyBundle(state.lineage(), files);
        fence.checkHeld();
        if (!backend.create(ObjectName.KEYS.of(latestVersion + 1), bundle.encrypt(encryption))) {
            throw new StateLockedException(
                    "Another process changed the keys in " + backend.location() + ".", NextStep.skep("plan"));
        }
        latestVersion++;
        backendFiles = bundle.files();
        removeReadableVersions();
        readableVersions.add(latestVersion);
        directory.markSynced(bundle);
    }

    private void removeReadableVersions() {
        readableVersions.reversed().forEach(number -> backend.remove(ObjectName.KEYS.of(number)));
        readableVersions.clear();
    }
}
