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
import java.util.function.UnaryOperator;

/**
 * Stores a state as a single document on an HTTP server. Each change reads the document and writes it back with {@code
 * If-Match}. If the server sends no entity tags, the change is made under the server's lock instead. A server that
 * supports neither is rejected, because two processes could overwrite each other's changes.
 */
public final class HttpBackend implements RemoteBackend {
    private static final int TRIES = 20;

    private final HttpSettings settings;
    private final Map<String, String> headers;
    private final HttpTransport transport;
    private final HttpLock lock;
    private final ReentrantLock turn = new ReentrantLock();
    private boolean tried;

    HttpBackend(HttpSettings settings, Map<String, String> headers, HttpTransport transport) {
        this.settings = settings;
        this.headers = Map.copyOf(headers);
        this.transport = transport;
        this.lock = new HttpLock(settings, this.headers, transport);
    }

    /**
     * The document as the server returned it.
     *
     * @param tag the strong entity tag, or empty if the server sent none
     */
    private record Got(HttpStateDocument document, boolean there, Optional<String> tag) {}

    @Override
    public String place() {
        return settings.address().toString();
    }

    @Override
    public boolean add(String name, byte[] content) throws IOException {
        return change(kept -> {
            kept.putIfAbsent(name, content);
            return kept;
        });
    }

    @Override
    public Optional<byte[]> read(String name) throws IOException {
        return Optional.ofNullable(got().document().kept().get(name));
    }

    @Override
    public SortedMap<String, byte[]> readAll(String beginning) throws IOException {
        TreeMap<String, byte[]> all = new TreeMap<>(got().document().kept());
        all.keySet().removeIf(name -> !name.startsWith(beginning));
        return all;
    }

    @Override
    public SortedSet<String> names(String beginning) throws IOException {
        return new TreeSet<>(readAll(beginning).keySet());
    }

    @Override
    public void put(String name, byte[] content) throws IOException {
        change(kept -> {
            kept.put(name, content);
            return kept;
        });
    }

    @Override
    public void remove(Collection<String> names) throws IOException {
        change(kept -> {
            kept.keySet().removeAll(names);
            return kept;
        });
    }

    /** Not every server implements DELETE, so the document is emptied first. */
    @Override
    public void clear() throws IOException {
        change(_ -> new TreeMap<>());
        HttpResponse<byte[]> answer = transport.send("DELETE", settings.address(), headers, new byte[0]);
        if (answer.statusCode() != 501 && HttpTransport.isTransient(answer.statusCode())) {
            throw HttpLock.failure("DELETE", answer, place());
        }
    }

    @Override
    public Optional<ServerLock> serverLock() throws IOException {
        turn.lock();
        try {
            return lock.exists() ? lock.holder() : Optional.empty();
        } finally {
            turn.unlock();
        }
    }

    @Override
    public void release(ServerLock held) throws IOException {
        lock.release(held);
    }

    /** The server's response to a write. */
    private enum Write {
        DONE,
        /** Another process wrote first. */
        OUTDATED,
        LOCKED
    }

    /**
     * Applies an update to the stored entries and returns whether it changed them. Retries if another process wrote
     * first.
     */
    private boolean change(UnaryOperator<SortedMap<String, byte[]>> changing) throws IOException {
        turn.lock();
        try {
            lock.releaseLeftover();
            for (int tries = 0; tries < TRIES; tries++) {
                Got got = got();
                SortedMap<String, byte[]> changed =
                        changing.apply(new TreeMap<>(got.document().kept()));
                if (same(changed, got.document().kept())) {
                    return false;
                }
                if (got.tag().isPresent() || (!got.there() && !lock.exists())) {
                    tryConditions(got);
                    Write write = write(got.document().with(changed), condition(got), Optional.empty());
                    if (write == Write.DONE) {
                        return true;
                    } else if (write == Write.LOCKED && lock.exists()) {
                        return lock.holding(id -> changeHeld(changing, id));
                    }
                } else {
                    return lock.holding(id -> changeHeld(changing, id));
                }
            }
            throw new IOException("other processes keep changing the state");
        } finally {
            turn.unlock();
        }
    }

    /**
     * Rejects a server that sends entity tags but ignores {@code If-Match}, because it would let processes overwrite
     * each other's changes.
     */
    private void tryConditions(Got got) throws IOException {
        if (!tried && got.tag().isPresent()) {
            Write write = write(got.document(), Map.of("if-match", "\"nothing-has-this-tag\""), Optional.empty());
            if (write == Write.DONE) {
                throw new UserError("The server at " + place() + " sends entity tags but ignores If-Match, so two processes could" + " change the state at the same time. Use another server.");
            }
            tried = write == Write.OUTDATED || !lock.exists();
        }
    }

    /** Applies an update while this process holds the server's lock, and returns whether it changed the entries. */
    private boolean changeHeld(UnaryOperator<SortedMap<String, byte[]>> changing, String id) throws IOException {
        Got got = got();
        SortedMap<String, byte[]> changed =
                changing.apply(new TreeMap<>(got.document().kept()));
        if (same(changed, got.document().kept())) {
            return false;
        }
        if (write(got.document().with(changed), condition(got), Optional.of(id)) != Write.DONE) {
            throw new IOException("the server rejected a write while skep held the lock");
        }
        return true;
    }

    private static Map<String, String> condition(Got got) {
        return got.tag()
                .map(tag -> Map.of("if-match", tag))
                .orElseGet(() -> got.there() ? Map.of() : Map.of("if-none-match", "*"));
    }

    private static boolean same(SortedMap<String, byte[]> one, SortedMap<String, byte[]> other) {
        return one.keySet().equals(other.keySet())
                && one.entrySet().stream().allMatch(each -> Arrays.equals(each.getValue(), other.get(each.getKey())));
    }

    private Got got() throws IOException {
        HttpResponse<byte[]> answer = transport.send("GET", settings.address(), headers, new byte[0]);
        boolean empty = answer.statusCode() == 404
                || answer.statusCode() == 204
                || (answer.statusCode() == 200 && answer.body().length == 0);
        if (empty) {
            return new Got(HttpStateDocument.EMPTY, false, Optional.empty());
        } else if (answer.statusCode() == 200) {
            Optional<String> tag = answer.headers().firstValue("etag").filter(each -> !each.startsWith("W/"));
            return new Got(HttpStateDocument.read(answer.body(), place()), true, tag);
        }
        throw HttpLock.failure("GET", answer, place());
    }

    private Write write(HttpStateDocument document, Map<String, String> condition, Optional<String> id) throws IOException {
        Map<String, String> sent = new TreeMap<>(headers);
        sent.putAll(condition);
        sent.put("content-type", "application/json");
        URI address = id.map(each -> HttpLock.with(settings.address(), each)).orElse(settings.address());
        HttpResponse<byte[]> answer = transport.send(settings.updateMethod(), address, sent, document.bytes());
        if (answer.statusCode() == 412) {
            return Write.OUTDATED;
        } else if (answer.statusCode() == 409 || (answer.statusCode() == 423 && lock.exists())) {
            return Write.LOCKED;
        } else if (answer.statusCode() / 100 != 2) {
            throw HttpLock.failure(settings.updateMethod(), answer, place());
        }
        refuseBlindServer(id);
        return Write.DONE;
    }

    /** Checks after a write that the server offers a lock or an entity tag to protect the next write. */
    private void refuseBlindServer(Optional<String> id) throws IOException {
        if (id.isEmpty() && !lock.exists() && got().tag().isEmpty()) {
            throw new UserError("The server at " + place() + " sends no entity tags and lock_address is not set, so two processes" + " could change the state at the same time. Set lock_address, or use another server.");
        }
    }
}
