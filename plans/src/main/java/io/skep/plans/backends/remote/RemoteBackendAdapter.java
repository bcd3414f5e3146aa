package io.skep.plans.backends.remote;

import io.skep.plans.apply.Pace;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.core.store.Backend;
import io.skep.plans.core.store.ServerLock;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.StateLockedException;
import io.skep.plans.failure.UserError;
import io.skep.plans.retry.Backoff;
import io.skep.plans.retry.RetryPolicy;
import io.skep.plans.text.UninterruptibleIo;
import io.skep.plans.text.UninterruptibleIo.IoTask;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Implements {@link Backend} on top of a {@link RemoteBackend}, retrying failed requests.
 *
 * <p>An appendable entry is stored as numbered parts, such as {@code journal-5.jsonl/000000001}. Each part is created
 * only if it does not exist, so one of two concurrent writers is rejected. A lost response is harmless, because on
 * retry the part's content shows who wrote it.
 */
public final class RemoteBackendAdapter implements Backend {
    /** The part that replaces all numbered ones, on a server that cannot store an entry next to its parts. */
    public static final String REWRITTEN_PART = "rewritten";

    private static final int PART_NUMBER_DIGITS = 9;
    private static final int MAX_PART_READS = 4;

    /** About half a minute in total. */
    private static final RetryPolicy RETRY_POLICY =
            RetryPolicy.ofAttempts(6, Duration.ofSeconds(1)).exponential();

    /** The longest that one request waits in total at the server's request. Such a wait cannot be interrupted. */
    private static final Duration MAX_REQUESTED_WAIT = Duration.ofMinutes(5);

    private final RemoteBackend remote;
    private final Pace clock;
    private final Consumer<String> progress;

    private final Guard guard;

    /** Is consulted before requests, and refuses them by throwing. */
    public interface Guard {
        /** Runs before every request. */
        default void beforeRequest() {}

        /** Runs before an entry is created, which every change to a state starts with. */
        default void beforeCreate() {}
    }

    /** Creates an adapter that sends a message to {@code progress} before each wait that the server asks for. */
    public RemoteBackendAdapter(RemoteBackend remote, Pace clock, Consumer<String> progress) {
        this(remote, clock, progress, new Guard() {});
    }

    private RemoteBackendAdapter(RemoteBackend remote, Pace clock, Consumer<String> progress, Guard guard) {
        this.guard = guard;
        this.progress = progress;
        this.remote = remote;
        this.clock = clock;
    }

    /** Returns an adapter on the same connection whose requests pass through a guard. */
    public Backend guardedBy(Guard newGuard) {
        return new RemoteBackendAdapter(remote, clock, progress, newGuard);
    }

    @Override
    public String location() {
        return remote.location();
    }

    @Override
    public SortedSet<String> names() {
        SortedSet<String> names = new TreeSet<>();
        withRetries(() -> remote.list("")).forEach(name -> names.add(name.replaceFirst("/.*", "")));
        return names;
    }

    @Override
    public boolean exists(String name) {
        return withRetries(() -> remote.list(name)).stream()
                .anyMatch(entryName ->
                        entryName.equals(name) || entryName.startsWith(name.endsWith("/") ? name : name + "/"));
    }

    /**
     * Reads the entry with this name, or else concatenates its parts. If both exist, the single entry wins, because
     * {@link #rewrite} wrote it to replace the parts.
     */
    @Override
    public Optional<byte[]> read(String name) {
        return withRetries(() -> {
            Optional<byte[]> whole = remote.read(name);
            if (whole.isPresent()) {
                return whole;
            }
            SortedMap<String, byte[]> parts = readParts(name);
            return Optional.ofNullable(parts.get(rewrittenName(name))).or(() -> concatenate(parts, name));
        });
    }

    /** Reads the parts of an entry. Reads them again if there is a gap, which a concurrent append can cause. */
    private SortedMap<String, byte[]> readParts(String name) throws IOException {
        SortedMap<String, byte[]> parts = remote.readAll(name + "/");
        for (int reads = 1; reads < MAX_PART_READS && !parts.isEmpty(); reads++) {
            if (parts.containsKey(partName(name, parts.size() - 1)) || parts.containsKey(rewrittenName(name))) {
                return parts;
            }
            parts = remote.readAll(name + "/");
        }
        return parts;
    }

    private Optional<byte[]> concatenate(SortedMap<String, byte[]> parts, String name) {
        if (parts.isEmpty()) {
            return Optional.empty();
        }
        ByteArrayOutputStream joined = new ByteArrayOutputStream();
        for (int number = 0; number < parts.size(); number++) {
            byte[] content = parts.get(partName(name, number));
            if (content == null) {
                throw new UserError(
                        "Part " + number + " of " + name + " in " + location()
                                + " is missing, but later parts exist. Nothing was changed.",
                        NextStep.skep("recover"));
            }
            if (number > 0) {
                joined.writeBytes(content);
            }
        }
        return Optional.of(joined.toByteArray());
    }

    @Override
    public boolean create(String name, byte[] content) {
        return !exists(name + "/") && createWithRetries(name, content);
    }

    @Override
    public boolean createNonDurable(String name, byte[] content) {
        return create(name, content);
    }

    @Override
    public void put(String name, byte[] content) {
        putWhole(name, content);
    }

    /** Stores the content as one entry, which readers prefer to any parts, and returns that entry's name. */
    private String putWhole(String name, byte[] content) {
        return withRetries(() -> {
            String target = remote.isDirectory(name) ? rewrittenName(name) : name;
            remote.put(target, content);
            return target;
        });
    }

    @Override
    public void rewrite(String name, byte[] content) {
        String target = putWhole(name, content);
        // Readers prefer the whole entry, but the parts still hold the old content.
        withRetries(() -> {
            remote.remove(remote.list(name + "/").reversed().stream()
                    .filter(part -> !part.equals(target))
                    .toList());
            return true;
        });
    }

    @Override
    public void remove(String name) {
        withRetries(() -> {
            SortedSet<String> entryNames = new TreeSet<>(remote.list(name + "/"));
            entryNames.add(name);
            // The first part reserves the name, so it must be removed after the other parts.
            for (String entryName : entryNames.reversed()) {
                remote.remove(List.of(entryName));
            }
            return true;
        });
    }

    @Override
    public void clear() {
        withRetries(() -> {
            remote.clear();
            return true;
        });
    }

    @Override
    public Optional<ServerLock> serverLock() {
        return withRetries(remote::serverLock);
    }

    @Override
    public void release(ServerLock lock) {
        withRetries(() -> {
            remote.release(lock);
            return true;
        });
    }

    @Override
    public Optional<Appender> createAppendable(String name) {
        byte[] writerId = (UUID.randomUUID() + "\n").getBytes(StandardCharsets.UTF_8);
        return !exists(name) && createWithRetries(partName(name, 0), writerId)
                ? Optional.of(new PartAppender(name))
                : Optional.empty();
    }

    @Override
    public Optional<ProcessLock> tryProcessLock(String name) {
        return withRetries(() -> remote.tryProcessLock(name));
    }

    private static String rewrittenName(String name) {
        return name + "/" + REWRITTEN_PART;
    }

    private static String partName(String name, int number) {
        String digits = Integer.toString(number);
        return name + "/" + "0".repeat(PART_NUMBER_DIGITS - digits.length()) + digits;
    }

    /**
     * Creates an entry and returns whether this call created it. If a response was lost and the entry exists on retry,
     * its content shows who created it.
     */
    private boolean createWithRetries(String name, byte[] content) {
        guard.beforeCreate();
        boolean[] responseLost = {false};
        return withRetries(() -> {
            try {
                boolean created = remote.create(name, content);
                return created
                        || (responseLost[0]
                                && remote.read(name)
                                        .filter(existing -> Arrays.equals(existing, content))
                                        .isPresent());
            } catch (IOException e) {
                responseLost[0] = true;
                throw e;
            }
        });
    }

    /** Appends to an entry by creating one part per call. */
    private final class PartAppender implements Appender {
        private final String name;
        private int nextPart = 1;
        private boolean closed;

        PartAppender(String name) {
            this.name = name;
        }

        @Override
        public synchronized void append(byte[] content) {
            if (closed) {
                throw new IllegalStateException(name + " is closed");
            }
            closed = true;
            if (!createWithRetries(partName(name, nextPart), content)) {
                throw new StateLockedException(
                        "Another run is writing to " + name + " in " + location()
                                + ". skep has stopped writing and will start no more steps.",
                        NextStep.manual("Check what that run is doing."),
                        NextStep.skep("plan"));
            }
            nextPart++;
            closed = false;
        }

        @Override
        public synchronized void close() {
            closed = true;
        }
    }

    /** Retries a request until the backend responds. Throws {@link UncheckedIOException} if the last attempt fails. */
    <T> T withRetries(IoTask<T> request) {
        guard.beforeRequest();
        try {
            // The state must be written even if the step is interrupted.
            return UninterruptibleIo.call(() -> retry(request));
        } catch (RemoteBackend.BusyException busy) {
            throw new StateLockedException(
                    FailureMessage.of(busy), busy.nextSteps().toArray(NextStep[]::new));
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "Cannot reach the state in " + location() + ": " + FailureMessage.of(e) + ". Tried "
                            + RETRY_POLICY.maxAttempts() + " times.",
                    e);
        }
    }

    private <T> T retry(IoTask<T> request) throws IOException {
        Backoff backoff = RETRY_POLICY.start(clock::now, clock::pause);
        Duration waitLeft = MAX_REQUESTED_WAIT;
        try {
            while (true) {
                try {
                    return request.call();
                } catch (IOException e) {
                    if (backoff.isExhausted()) {
                        throw e;
                    } else if (e instanceof RemoteBackend.ThrottledException throttled) {
                        waitLeft = waitAsRequested(throttled, waitLeft);
                    }
                    backoff.awaitNext();
                }
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException("the thread for backend requests was interrupted unexpectedly", e);
        }
    }

    /** Waits as long as the server asks, and returns how much longer this request may still wait. */
    private Duration waitAsRequested(RemoteBackend.ThrottledException throttled, Duration waitLeft)
            throws InterruptedException {
        Duration wait = throttled.requestedWait();
        if (wait.compareTo(waitLeft) > 0) {
            throw new UncheckedIOException(
                    "Cannot reach the state in " + location() + ": " + FailureMessage.of(throttled)
                            + ". The server asks for a wait of " + wait.toSeconds()
                            + "s. Run the command again after that.",
                    throttled);
        } else if (!wait.isPositive()) {
            return waitLeft;
        }
        progress.accept("Waiting " + Math.ceilDiv(wait.toMillis(), 1000) + "s for the state in " + location()
                + ", as its server asks");
        clock.pause(wait);
        return waitLeft.minus(wait);
    }
}
