package io.skep.plans.backends.remote;

import io.skep.plans.apply.Pace;
import io.skep.plans.core.store.Backend;
import io.skep.plans.core.store.ServerLock;
import io.skep.plans.failure.StateLockedException;
import io.skep.plans.failure.UserError;
import io.skep.plans.retry.Backoff;
import io.skep.plans.retry.RetryPolicy;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Implements {@link Backend} on top of a {@link RemoteBackend}, retrying failed requests.
 *
 * <p>An appendable entry is stored as numbered parts, such as {@code journal-5.jsonl/000000001}. Each part is created
 * only if it does not exist, so one of two concurrent writers is rejected. A lost response is harmless, because on
 * retry the part's content shows who wrote it.
 */
public final class RemoteBackendAdapter implements Backend {
    private static final int DIGITS = 9;
    private static final int LOOKS = 4;

    /** About half a minute in total. */
    private static final RetryPolicy RETRIES =
            RetryPolicy.ofAttempts(6, Duration.ofSeconds(1)).exponential();

    private final RemoteBackend depot;
    private final Pace pace;

    public RemoteBackendAdapter(RemoteBackend depot, Pace pace) {
        this.depot = depot;
        this.pace = pace;
    }

    @Override
    public String place() {
        return depot.place();
    }

    @Override
    public SortedSet<String> names() {
        SortedSet<String> names = new TreeSet<>();
        withRetries(() -> depot.names("")).forEach(name -> names.add(name.replaceFirst("/.*", "")));
        return names;
    }

    @Override
    public boolean has(String name) {
        return withRetries(() -> depot.names(name)).stream()
                .anyMatch(each -> each.equals(name) || each.startsWith(name.endsWith("/") ? name : name + "/"));
    }

    /** Prefers a whole entry to its parts, because the whole entry was written to replace them. */
    @Override
    public Optional<byte[]> read(String name) {
        return withRetries(() -> {
            Optional<byte[]> whole = depot.read(name);
            return whole.isPresent() ? whole : together(parts(name), name);
        });
    }

    /** Reads the parts of an entry. Reads them again if there is a gap, which a concurrent append can cause. */
    private SortedMap<String, byte[]> parts(String name) throws IOException {
        SortedMap<String, byte[]> parts = depot.readAll(name + "/");
        for (int looks = 1; looks < LOOKS && !parts.isEmpty(); looks++) {
            if (parts.containsKey(part(name, parts.size() - 1))) {
                return parts;
            }
            parts = depot.readAll(name + "/");
        }
        return parts;
    }

    private Optional<byte[]> together(SortedMap<String, byte[]> parts, String name) {
        if (parts.isEmpty()) {
            return Optional.empty();
        }
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (int number = 0; number < parts.size(); number++) {
            byte[] content = parts.get(part(name, number));
            if (content == null) {
                throw new UserError("Part " + number + " of " + name + " in " + place() + " is missing, but later parts exist. Nothing was changed. Run `skep recover` to continue with" + " the data that is still readable.");
            }
            if (number > 0) {
                all.writeBytes(content);
            }
        }
        return Optional.of(all.toByteArray());
    }

    @Override
    public boolean keep(String name, byte[] content) {
        return !has(name + "/") && added(name, content);
    }

    @Override
    public boolean claim(String name, byte[] content) {
        return keep(name, content);
    }

    @Override
    public void put(String name, byte[] content) {
        withRetries(() -> {
            depot.put(name, content);
            return true;
        });
    }

    @Override
    public void rewrite(String name, byte[] content) {
        put(name, content);
        // Readers prefer the whole entry, but the parts still hold the old content.
        withRetries(() -> {
            depot.remove(depot.names(name + "/").reversed());
            return true;
        });
    }

    @Override
    public void remove(String name) {
        withRetries(() -> {
            SortedSet<String> all = new TreeSet<>(depot.names(name + "/"));
            all.add(name);
            // The first part reserves the name, so it must be removed after the other parts.
            for (String each : all.reversed()) {
                depot.remove(List.of(each));
            }
            return true;
        });
    }

    @Override
    public void clear() {
        withRetries(() -> {
            depot.clear();
            return true;
        });
    }

    @Override
    public Optional<ServerLock> serverLock() {
        return withRetries(depot::serverLock);
    }

    @Override
    public void release(ServerLock lock) {
        withRetries(() -> {
            depot.release(lock);
            return true;
        });
    }

    @Override
    public Optional<Appender> begin(String name) {
        byte[] writer = (UUID.randomUUID() + "\n").getBytes(StandardCharsets.UTF_8);
        return !has(name) && added(part(name, 0), writer) ? Optional.of(new Parts(name)) : Optional.empty();
    }

    @Override
    public Optional<Gate> pass(String name) {
        return withRetries(() -> depot.pass(name));
    }

    private static String part(String name, int number) {
        String digits = Integer.toString(number);
        return name + "/" + "0".repeat(DIGITS - digits.length()) + digits;
    }

    /**
     * Creates an entry and returns whether this call created it. If a response was lost and the entry exists on retry,
     * its content shows who created it.
     */
    private boolean added(String name, byte[] content) {
        boolean[] open = {false};
        return withRetries(() -> {
            try {
                boolean added = depot.add(name, content);
                return added
                        || (open[0]
                                && depot.read(name)
                                        .filter(there -> Arrays.equals(there, content))
                                        .isPresent());
            } catch (IOException lost) {
                open[0] = true;
                throw lost;
            }
        });
    }

    /** Appends to an entry by creating one part per call. */
    private final class Parts implements Appender {
        private final String name;
        private int next = 1;
        private boolean ended;

        Parts(String name) {
            this.name = name;
        }

        @Override
        public synchronized void append(byte[] content) {
            if (ended) {
                throw new IllegalStateException(name + " is closed");
            }
            ended = true;
            if (!added(part(name, next), content)) {
                throw new StateLockedException("Another run is writing to " + name + " in " + place() + ". skep has stopped writing and will start no more steps. Check what that run is doing," + " then run `skep plan` again.");
            }
            next++;
            ended = false;
        }

        @Override
        public synchronized void close() {
            ended = true;
        }
    }

    /** Retries a request until the backend responds. Throws {@link UncheckedIOException} if the last attempt fails. */
    <T> T withRetries(Uninterruptible.Work<T> request) {
        try {
            return Uninterruptible.done(() -> retry(request));
        } catch (RemoteBackend.Busy busy) {
            throw new StateLockedException(reason(busy));
        } catch (IOException failed) {
            throw new UncheckedIOException(
                    "Cannot reach the state in " + place() + ": " + reason(failed) + ". Tried " + RETRIES.maxAttempts() + " times.",
                    failed);
        }
    }

    private <T> T retry(Uninterruptible.Work<T> request) throws IOException {
        Backoff backoff = RETRIES.start(pace::now, pace::pause);
        try {
            while (true) {
                try {
                    return request.done();
                } catch (IOException failed) {
                    if (!backoff.awaitNext()) {
                        throw failed;
                    }
                }
            }
        } catch (InterruptedException impossible) {
            throw new IllegalStateException("no other code has a reference to this thread", impossible);
        }
    }

    private static String reason(IOException failed) {
        return Objects.requireNonNullElse(failed.getMessage(), failed.getClass().getSimpleName());
    }
}
