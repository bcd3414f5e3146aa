package io.skep.plans.pace;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * What recently happened at one SSH port, shared between commands through a file. The file is only a hint: if it is
 * missing, damaged, read-only or overwritten by another command, a limit is noticed when it trips. Not thread-safe.
 */
final class PortHistory {
    private static final System.Logger LOG = System.getLogger(PortHistory.class.getName());
    private static final int MAX_BYTES = 4096;

    /** The kinds of event, each with how long and how many times it is remembered. */
    enum Event {
        /** A connection was accepted. */
        CONNECTED(Limiter.DROPPING.window, 8),
        /** The SSH server greeted. */
        WORKED(Duration.ofDays(7), 1),
        /** A quiet pause did not end a lock-out. */
        PAUSED_IN_VAIN(Duration.ofMinutes(5), 1),
        MET_REFUSING_LIMITER(Duration.ofHours(1), 1),
        MET_DROPPING_LIMITER(Duration.ofHours(1), 1),
        /** The port accepted more connections than a limiter would. */
        MET_NO_LIMITER(Duration.ofHours(1), 1);

        private final Duration lifetime;
        private final int kept;

        Event(Duration lifetime, int kept) {
            this.lifetime = lifetime;
            this.kept = kept;
        }

        static Event met(Limiter limiter) {
            return limiter == Limiter.REFUSING ? MET_REFUSING_LIMITER : MET_DROPPING_LIMITER;
        }
    }

    private record Entry(Event event, Instant time) {}

    private final Optional<Path> file;
    private final InstantSource clock;
    private List<Entry> entries = new ArrayList<>();
    private boolean isSaved = true;

    PortHistory(Optional<Path> directory, String address, int port, InstantSource clock) {
        String key = address + " " + port;
        this.file = directory.map(parent -> parent.resolve(
                UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8)).toString()));
        this.clock = clock;
    }

    /** Returns when an event happened within the given time, newest first. */
    List<Instant> times(Event event, Duration within) {
        Instant now = clock.instant();
        return entries.stream()
                .filter(entry -> entry.event() == event)
                .map(Entry::time)
                .filter(time -> !time.isAfter(now) && time.isAfter(now.minus(within)))
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    boolean has(Event event) {
        return !times(event, event.lifetime).isEmpty();
    }

    void add(Event event) {
        entries.add(new Entry(event, clock.instant()));
    }

    void remove(Event event) {
        entries.removeIf(entry -> entry.event() == event);
    }

    /** Takes over what other commands have written, unless that would lose what this one could not write. */
    void load() {
        if (!isSaved || file.filter(Files::isRegularFile).isEmpty()) {
            return;
        }
        try (var in = Files.newInputStream(file.orElseThrow())) {
            entries = new ArrayList<>(new String(in.readNBytes(MAX_BYTES), StandardCharsets.US_ASCII)
                    .lines()
                    .flatMap(line -> parse(line).stream())
                    .toList());
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "cannot read " + file.orElseThrow(), e);
        }
    }

    private static Optional<Entry> parse(String line) {
        String[] words = line.split(" ", 2);
        try {
            return Optional.of(
                    new Entry(Event.valueOf(words[0]), Instant.ofEpochMilli(Long.parseLong(words[words.length - 1]))));
        } catch (IllegalArgumentException damaged) {
            return Optional.empty();
        }
    }

    void save() {
        entries = new ArrayList<>(Stream.of(Event.values())
                .flatMap(event ->
                        times(event, event.lifetime).stream().limit(event.kept).map(time -> new Entry(event, time)))
                .toList());
        try {
            if (file.isPresent()) {
                write(file.get());
            }
            isSaved = true;
        } catch (IOException e) {
            isSaved = false;
            LOG.log(System.Logger.Level.DEBUG, "cannot write " + file.orElseThrow(), e);
        }
    }

    private void write(Path target) throws IOException {
        Path directory = target.resolveSibling("");
        if (!Files.exists(target)) {
            deleteExpired(Files.createDirectories(directory));
        }
        Path draft = directory.resolve(UUID.randomUUID() + ".new");
        try {
            Files.write(
                    draft,
                    entries.stream()
                            .map(entry -> entry.event() + " " + entry.time().toEpochMilli())
                            .toList());
            Files.move(draft, target, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    private void deleteExpired(Path directory) throws IOException {
        long oldest = clock.instant().minus(Event.WORKED.lifetime).toEpochMilli();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path other : files.toList()) {
                long modified = other.toFile().lastModified();
                if (modified > 0 && modified < oldest) {
                    Files.deleteIfExists(other);
                }
            }
        }
    }
}
