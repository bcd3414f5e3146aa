package io.skep.plans.backends.http;

import io.skep.plans.backends.remote.RemoteBackend;
import io.skep.plans.core.store.ServerLock;
import io.skep.plans.failure.UserError;
import io.skep.plans.http.HttpTransport;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * Stores a state as a single document on an HTTP server. Each change reads the document and writes it back with {@code
 * If-Match}. If the server sends no entity tags, the change is made under the server's lock instead. A server that
 * supports neither is rejected, because two processes could overwrite each other's changes.
 */
public final class HttpBackend implements RemoteBackend {
    private static final int MAX_ATTEMPTS = 20;

    private final HttpSettings settings;
    private final Map<String, String> headers;
    private final HttpTransport transport;
    private final HttpLock lock;
    private final ReentrantLock mutex = new ReentrantLock();
    private boolean conditionalWritesChecked;

    HttpBackend(HttpSettings settings, Map<String, String> headers, HttpTransport transport) {
        this.settings = settings;
        this.headers = Map.copyOf(headers);
        this.transport = transport;
        this.lock = new HttpLock(settings, this.headers, transport);
    }

    /**
     * The document as the server returned it.
     *
     * @param etag the strong entity tag, or empty if the server sent none
     */
    private record FetchedDocument(HttpStateDocument document, boolean exists, Optional<String> etag) {}

    @Override
    public String location() {
        return settings.address().toString();
    }

    @Override
    public boolean create(String name, byte[] content) throws IOException {
        return update(entries -> entries.putIfAbsent(name, content));
    }

    @Override
    public Optional<byte[]> read(String name) throws IOException {
        return Optional.ofNullable(fetch().document().entries().get(name));
    }

    @Override
    public SortedMap<String, byte[]> readAll(String prefix) throws IOException {
        TreeMap<String, byte[]> matching = new TreeMap<>(fetch().document().entries());
        matching.keySet().removeIf(name -> !name.startsWith(prefix));
        return matching;
    }

    @Override
    public SortedSet<String> list(String prefix) throws IOException {
        return new TreeSet<>(readAll(prefix).keySet());
    }

    @Override
    public void put(String name, byte[] content) throws IOException {
        update(entries -> entries.put(name, content));
    }

    @Override
    public void remove(Collection<String> names) throws IOException {
        update(entries -> entries.keySet().removeAll(names));
    }

    /** Empties the document and then deletes it. Emptying it first covers servers that do not implement DELETE. */
    @Override
    public void clear() throws IOException {
        update(Map::clear);
        HttpResponse<byte[]> response = transport.send("DELETE", settings.address(), headers, new byte[0]);
        if (HttpTransport.isTransient(response.statusCode())) {
            throw HttpLock.failure("DELETE", response, location());
        }
    }

    @Override
    public Optional<ServerLock> serverLock() throws IOException {
        mutex.lock();
        try {
            return lock.isConfigured() ? lock.holder() : Optional.empty();
        } finally {
            mutex.unlock();
        }
    }

    @Override
    public void release(ServerLock heldLock) throws IOException {
        lock.release(heldLock);
    }

    /** The server's response to a write. */
    private enum WriteResult {
        DONE,
        /** Another process wrote first. */
        OUTDATED,
        LOCKED
    }

    /**
     * Applies an update to the stored entries and returns whether it changed them. Retries if another process wrote
     * first.
     */
    private boolean update(Consumer<SortedMap<String, byte[]>> updater) throws IOException {
        mutex.lock();
        try {
            lock.releaseLeftover();
            for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
                FetchedDocument fetched = fetch();
                SortedMap<String, byte[]> updated =
                        new TreeMap<>(fetched.document().entries());
                updater.accept(updated);
                if (hasSameEntries(updated, fetched.document().entries())) {
                    return false;
                }
                if (fetched.etag().isPresent() || (!fetched.exists() && !lock.isConfigured())) {
                    checkConditionalWrites(fetched);
                    WriteResult result =
                            write(fetched.document().withEntries(updated), conditionHeaders(fetched), Optional.empty());
                    if (result == WriteResult.DONE) {
                        return true;
                    } else if (result == WriteResult.LOCKED && lock.isConfigured()) {
                        return lock.runLocked(lockId -> updateUnderLock(updater, lockId));
                    }
                } else {
                    return lock.runLocked(lockId -> updateUnderLock(updater, lockId));
                }
            }
            throw new IOException("other processes keep changing the state");
        } finally {
            mutex.unlock();
        }
    }

    /**
     * Rejects a server that sends entity tags but ignores {@code If-Match}, because it would let processes overwrite
     * each other's changes.
     */
    private void checkConditionalWrites(FetchedDocument fetched) throws IOException {
        if (!conditionalWritesChecked && fetched.etag().isPresent()) {
            WriteResult result =
                    write(fetched.document(), Map.of("if-match", "\"nothing-has-this-tag\""), Optional.empty());
            if (result == WriteResult.DONE) {
                throw new UserError("The server at " + location()
                        + " sends entity tags but ignores If-Match, so two processes could"
                        + " change the state at the same time. Use another server.");
            }
            conditionalWritesChecked = result == WriteResult.OUTDATED || !lock.isConfigured();
        }
    }

    /** Applies an update while this process holds the server's lock, and returns whether it changed the entries. */
    private boolean updateUnderLock(Consumer<SortedMap<String, byte[]>> updater, String lockId) throws IOException {
        FetchedDocument fetched = fetch();
        SortedMap<String, byte[]> updated = new TreeMap<>(fetched.document().entries());
        updater.accept(updated);
        if (hasSameEntries(updated, fetched.document().entries())) {
            return false;
        }
        if (write(fetched.document().withEntries(updated), conditionHeaders(fetched), Optional.of(lockId))
                != WriteResult.DONE) {
            throw new IOException("the server rejected a write while skep held the lock");
        }
        return true;
    }

    private static Map<String, String> conditionHeaders(FetchedDocument fetched) {
        return fetched.etag()
                .map(etag -> Map.of("if-match", etag))
                .orElseGet(() -> fetched.exists() ? Map.of() : Map.of("if-none-match", "*"));
    }

    private static boolean hasSameEntries(SortedMap<String, byte[]> first, SortedMap<String, byte[]> second) {
        return first.keySet().equals(second.keySet())
                && first.entrySet().stream()
                        .allMatch(entry -> Arrays.equals(entry.getValue(), second.get(entry.getKey())));
    }

    private FetchedDocument fetch() throws IOException {
        HttpResponse<byte[]> response = transport.send("GET", settings.address(), headers, new byte[0]);
        boolean empty = response.statusCode() == 404
                || response.statusCode() == 204
                || (response.statusCode() == 200 && response.body().length == 0);
        if (empty) {
            return new FetchedDocument(HttpStateDocument.EMPTY, false, Optional.empty());
        } else if (response.statusCode() == 200) {
            Optional<String> etag = response.headers().firstValue("etag").filter(value -> !value.startsWith("W/"));
            return new FetchedDocument(HttpStateDocument.parse(response.body(), location()), true, etag);
        }
        throw HttpLock.failure("GET", response, location());
    }

    private WriteResult write(HttpStateDocument document, Map<String, String> condition, Optional<String> lockId)
            throws IOException {
        Map<String, String> requestHeaders = new TreeMap<>(headers);
        requestHeaders.putAll(condition);
        requestHeaders.put("content-type", "application/json");
        URI address = lockId.map(value -> HttpLock.withLockId(settings.address(), value))
                .orElse(settings.address());
        HttpResponse<byte[]> response =
                transport.send(settings.updateMethod(), address, requestHeaders, document.toBytes());
        if (response.statusCode() == 412) {
            return WriteResult.OUTDATED;
        } else if (response.statusCode() == 409 || (response.statusCode() == 423 && lock.isConfigured())) {
            return WriteResult.LOCKED;
        } else if (response.statusCode() / 100 != 2) {
            throw HttpLock.failure(settings.updateMethod(), response, location());
        }
        requireConcurrencyControl(lockId);
        return WriteResult.DONE;
    }

    /** Checks after a write that the server offers a lock or an entity tag to protect the next write. */
    private void requireConcurrencyControl(Optional<String> lockId) throws IOException {
        if (lockId.isEmpty() && !lock.isConfigured() && fetch().etag().isEmpty()) {
            throw new UserError("The server at " + location()
                    + " sends no entity tags and lock_address is not set, so two processes"
                    + " could change the state at the same time. Set lock_address, or use another server.");
        }
    }
}
