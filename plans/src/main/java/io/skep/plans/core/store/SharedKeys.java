package io.skep.plans.core.store;

import io.skep.plans.core.encryption.StateEncryption;
import io.skep.plans.core.format.NewerFormatException;
import io.skep.plans.core.keys.KeyBundle;
import io.skep.plans.core.keys.KeyDirectory;
import io.skep.plans.core.keys.KeyUsage;
import io.skep.plans.core.state.Journal;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.StateLockedException;
import io.skep.plans.failure.UserError;
import io.skep.plans.local.GeneratedKeys;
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
 * Keeps the generated keys of a checkout and those in the backend in step. The backend holds them in {@code keys-N.json}, always encrypted.
 *
 * <p>The backend's version of a file wins. Only a running apply replaces or deletes one; any other lock holder only adds files that the backend
 * is missing. A stale or damaged checkout therefore cannot overwrite the team's keys.
 */
public final class SharedKeys {
    private final Backend shelf;
    private final StateEncryption encryption;
    private final KeyDirectory directory;
    private final KeyUsage usage;
    private final List<String> warnings = new ArrayList<>();
    private final List<Long> readable = new ArrayList<>();
    private SortedMap<String, String> stored = new TreeMap<>();
    private long newest;
    private Runnable uploader = () -> {};

    SharedKeys(Backend shelf, StateEncryption encryption, KeyDirectory directory, KeyUsage usage) {
        this.shelf = shelf;
        this.encryption = encryption;
        this.directory = directory;
        this.usage = usage;
    }

    /** Restores the keys after a state was read, and returns warnings. A lock holder also uploads keys that the backend is missing. */
    synchronized List<String> loaded(State state, Optional<LockFence> lock) {
        warnings.clear();
        download(state.lineage(), lock.isPresent());
        if (lock.isPresent() && encryption.seals()) {
            SortedMap<String, String> files = withLocalAdditions(state);
            if (!files.equals(stored)) {
                save(state, files, lock.get());
            }
        }
        return List.copyOf(warnings);
    }

    /** Restores the keys of a state that is too damaged to load. */
    synchronized void salvaged(State state) {
        download(state.lineage(), false);
    }

    /**
     * Re-encrypts the keys with the key that the next snapshot will have. Without encryption they leave the backend, once this checkout has
     * them.
     */
    synchronized void rewrite(State state, LockFence fence) {
        download(state.lineage(), true);
        if (encryption.seals()) {
            SortedMap<String, String> files = withLocalAdditions(state);
            if (!files.isEmpty() || !readable.isEmpty()) {
                save(state, files, fence);
            }
        } else {
            removeReadable();
        }
    }

    /** Returns a journal that protects the keys a step wrote before it records the step: git ignores them, and an encrypted backend has them. */
    synchronized Journal uploading(Journal journal, State state, LockFence fence) {
        SortedMap<String, String> before = encryption.seals() ? directory.read() : new TreeMap<>();
        Runnable upload = () -> {
            GeneratedKeys.keepOutOfGit(directory.path());
            if (encryption.seals()) {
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
            public void append(List<JournalEntry> entries) {
                upload.run();
                journal.append(entries);
            }

            @Override
            public void close(State after) {
                released();
                journal.close(after);
                if (encryption.seals()) {
                    dropUnused(after, fence);
                }
            }
        };
    }

    /** Stops uploading. */
    synchronized void released() {
        GeneratedKeys.unregister(directory.path(), uploader);
    }

    /** Returns the encrypted keys of the state that was last loaded, for {@code state pull}. */
    public synchronized Optional<String> export(State state) {
        SortedMap<String, String> files = encryption.seals() ? withLocalAdditions(state) : new TreeMap<>();
        return files.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new String(new KeyBundle(state.lineage(), files).encrypt(encryption), StandardCharsets.UTF_8));
    }

    /**
     * Writes exported keys into the checkout, from where the next write of the state uploads them. Keys that the backend has already take
     * precedence: the hosts trust those, however old the pushed state is.
     */
    public synchronized void receive(String exported, String name) {
        KeyBundle bundle = KeyBundle.decrypt(exported.getBytes(StandardCharsets.UTF_8), name, encryption);
        download(bundle.lineage(), true);
        SortedMap<String, String> files = new TreeMap<>(bundle.files());
        files.putAll(stored);
        directory.restore(new KeyBundle(bundle.lineage(), files), Set.of(), true);
        directory.markSynced(new KeyBundle(bundle.lineage(), stored));
    }

    private synchronized void uploadChanges(State state, SortedMap<String, String> before, LockFence fence) {
        SortedMap<String, String> now = directory.read();
        if (now.equals(before)) {
            return;
        }
        SortedMap<String, String> files = new TreeMap<>(stored);

        now.forEach((name, content) -> {
            if (!content.equals(before.get(name))) {
                files.put(name, content);
            }
        });
        if (!files.equals(stored)) {
            save(state, files, fence);
        }
        before.clear();
        before.putAll(now);
    }

    /** A file that is gone locally may have been deleted by mistake, so the state must agree. */
    private synchronized void dropUnused(State state, LockFence fence) {
        Set<String> local = directory.read().keySet();
        SortedMap<String, String> files = new TreeMap<>(stored);
        files.keySet().removeIf(name -> !local.contains(name) && !usage.needs(state, name));
        if (!files.equals(stored)) {
            save(state, files, fence);
        }
    }

    private SortedMap<String, String> withLocalAdditions(State state) {
        SortedMap<String, String> files = directory.read();
        if (!stored.keySet().containsAll(files.keySet()) && !usage.hasCurrentCa(state)) {
            files.keySet().removeIf(name -> name.startsWith(GeneratedKeys.TLS + "/"));
        }
        files.putAll(stored);
        return files;
    }

    private void download(String lineage, boolean locked) {
        stored = new TreeMap<>();
        readable.clear();
        if (!encryption.seals() && encryption.fallbacks().isEmpty()) {
            return;
        }
        Set<String> synced = directory.synced();
        Optional<KeyBundle> bundle = read(lineage, true);
        if (bundle.isEmpty()) {
            return;
        }
        stored = bundle.get().files();
        try {
            // Without encryption, local changes are never uploaded, so the backend's copy may be the outdated one.
            warnings.addAll(directory.restore(bundle.get(), synced, locked && encryption.seals()));
        } catch (UncheckedIOException unwritable) {
            if (locked) {
                throw unwritable;
            }
            // Commands such as output need no keys, and work in a read-only checkout.
            warnings.add("The keys stored with the state were not restored. " + unwritable.getMessage());
        }
    }

    /** Reads the newest bundle of a lineage. A kill can leave older ones, and those that cannot be decrypted are never deleted. */
    private Optional<KeyBundle> read(String lineage, boolean retry) {
        SortedSet<Long> numbers = ObjectName.KEYS.numbersIn(shelf.names());
        newest = numbers.isEmpty() ? 0 : numbers.last();
        Optional<KeyBundle> found = Optional.empty();
        for (long number : numbers.reversed()) {
            String name = ObjectName.KEYS.of(number);
            Optional<byte[]> bytes = shelf.read(name);
            if (bytes.isEmpty() && found.isEmpty() && retry) {
                return read(lineage, false); // a running apply has replaced it
            }
            try {
                Optional<KeyBundle> bundle = bytes.map(
                                each -> KeyBundle.decrypt(each, shelf.place() + "/" + name, encryption))
                        .filter(each -> each.lineage().equals(lineage));
                bundle.ifPresent(_ -> readable.add(number));
                found = found.or(() -> bundle);
            } catch (NewerFormatException newer) {
                throw newer;
            } catch (UserError unreadable) {
                if (found.isEmpty()) {
                    warnings.add("The keys stored with the state cannot be read. " + unreadable.getMessage());
                }
            }
        }
        return found;
    }

    private void save(State state, SortedMap<String, String> files, LockFence fence) {
        KeyBundle bundle = new KeyBundle(state.lineage(), files);
        fence.mustHold();
        if (!shelf.keep(ObjectName.KEYS.of(newest + 1), bundle.encrypt(encryption))) {
            throw new StateLockedException("Another process changed the keys in " + shelf.place() + ". Run plan again.");
        }
        newest++;
        stored = bundle.files();
        removeReadable();
        readable.add(newest);
        directory.markSynced(bundle);
    }

    private void removeReadable() {
        readable.reversed().forEach(number -> shelf.remove(ObjectName.KEYS.of(number)));
        readable.clear();
    }
}
