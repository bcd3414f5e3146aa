package io.skep.plans.backends.http;

import io.skep.plans.backends.remote.RemoteBackend;
import io.skep.plans.core.store.ServerLock;
import io.skep.plans.failure.UserError;
import io.skep.plans.http.HttpTransport;
import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The server's lock in Terraform's protocol, taken for one write and released at once. It never expires, so a request whose answer was lost
 * is followed up. The caller allows one thread at a time.
 */
final class HttpLock {
    private final HttpSettings settings;
    private final Map<String, String> headers;
    private final HttpTransport transport;

    /** The lock that this object requested and has not seen released. The server may still hold it. */
    private Optional<ServerLock> outstanding = Optional.empty();

    HttpLock(HttpSettings settings, Map<String, String> headers, HttpTransport transport) {
        this.settings = settings;
        this.headers = headers;
        this.transport = transport;
    }

    @FunctionalInterface
    interface Work {
        boolean done(String id) throws IOException;
    }

    boolean exists() {
        return settings.lockAddress().isPresent();
    }

    /** Runs the work under the lock. Fails with {@link RemoteBackend.Busy} if another process holds it. */
    boolean holding(Work work) throws IOException {
        Optional<ServerLock> holder = acquire();
        if (holder.filter(ServerLock::holderIsDead).isPresent()) {
            release(holder.get());
            holder = acquire();
        }
        if (holder.isPresent()) {
            throw new RemoteBackend.Busy("The server of " + settings.address() + " holds a lock: " + holder.get()
                    + ". skep holds that lock only during a write. If that run has ended, run: skep force-unlock "
                    + holder.get().id());
        }
        try (Closeable _ = this::releaseOwn) {
            return work.done(outstanding.orElseThrow().id());
        }
    }

    /** Releases the lock if a failed request left it behind. Locking first keeps a server that ignores IDs from releasing another's. */
    void releaseLeftover() throws IOException {
        if (outstanding.isPresent()) {
            holder();
        }
    }

    /** Returns who holds the lock. The protocol has no query, so this takes and releases the lock if it is free. */
    Optional<ServerLock> holder() throws IOException {
        Optional<ServerLock> holder = acquire();
        if (holder.isEmpty()) {
            releaseOwn();
        }
        return holder;
    }

    /** Releases a lock. A conflict means that another process holds the lock now, and so this one is released too. */
    void release(ServerLock lock) throws IOException {
        HttpResponse<byte[]> answer = transport.send(settings.unlockMethod(), address(), json(), LockInfo.bytes(lock));
        if (answer.statusCode() / 100 != 2 && !isConflict(answer)) {
            throw failure(settings.unlockMethod(), answer, address().toString());
        }
    }

    /** Takes the lock and returns nothing, or returns the other process that holds it. */
    private Optional<ServerLock> acquire() throws IOException {
        boolean uncertain = outstanding.isPresent();
        ServerLock own = outstanding.orElseGet(
                () -> LockInfo.ofThisProcess(UUID.randomUUID().toString()));
        URI address = address();
        outstanding = Optional.of(own);
        HttpResponse<byte[]> answer = transport.send(settings.lockMethod(), address, json(), LockInfo.bytes(own));
        if (answer.statusCode() == 200) {
            return Optional.empty();
        } else if (!isConflict(answer)) {
            throw failure(settings.lockMethod(), answer, address.toString());
        }
        ServerLock holder = LockInfo.read(answer.body());
        if (uncertain && holder.id().equals(own.id())) {
            return Optional.empty();
        } else if (uncertain && holder.id().equals(LockInfo.UNKNOWN)) {
            // The server does not say whose lock it is, and it may be ours.
            releaseOwn();
            return acquire();
        }
        outstanding = Optional.empty();
        return Optional.of(holder);
    }

    private void releaseOwn() throws IOException {
        release(outstanding.orElseThrow());
        outstanding = Optional.empty();
    }

    private URI address() {
        return settings.lockAddress()
                .orElseThrow(() -> new UserError("The server of " + settings.address()
                        + " gives no entity tags, and no lock_address is set:"
                        + " two processes could change the state at once. Set lock_address, or use another server."));
    }

    /** Returns whether the server refused a request because its lock is held. */
    static boolean isConflict(HttpResponse<byte[]> answer) {
        return answer.statusCode() == 423 || answer.statusCode() == 409;
    }

    /** An address with the lock's id, as the protocol asks of writes under a lock. */
    static URI with(URI address, String id) {
        String text = address.toString();
        return URI.create(text + (text.contains("?") ? "&" : "?") + "ID=" + id);
    }

    static IOException failure(String method, HttpResponse<byte[]> answer, String place) {
        String told = method + " gave " + answer.statusCode();
        if (HttpTransport.isTransient(answer.statusCode()) || answer.statusCode() == 423) {
            return new IOException(told);
        }
        throw new UserError("The server of " + place + " refused: " + told
                + ". Look at the address, and at SKEP_HTTP_TOKEN, or SKEP_HTTP_USERNAME and SKEP_HTTP_PASSWORD.");
    }

    private Map<String, String> json() {
        Map<String, String> all = new TreeMap<>(headers);
        all.put("content-type", "application/json");
        return all;
    }
}
