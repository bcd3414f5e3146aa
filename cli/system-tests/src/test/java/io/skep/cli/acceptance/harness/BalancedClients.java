package io.skep.cli.acceptance.harness;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads from the web service and writes to the database, until it is closed. Like a load balancer, each request starts
 * with the host that answered last, and tries the next if that one does not answer.
 */
public final class BalancedClients implements AutoCloseable {

    private static final Pattern STORED = Pattern.compile("stored (\\w+) +(\\d+)\n");
    private static final Pattern WRITE = Pattern.compile("w\\d+");

    /** A write that found the log shorter than the write before had left it. */
    public record Rewind(Instant time, String from, int linesBefore, String to, int linesAfter) {}

    private final RandomLab lab;
    private final Supplier<List<String>> hosts;
    private final Map<Integer, String> lastHost = new ConcurrentHashMap<>();
    private final List<Instant> failures = new CopyOnWriteArrayList<>();
    private final Map<String, String> writes = new ConcurrentHashMap<>();
    private final AtomicInteger requests = new AtomicInteger();
    private final AtomicInteger nextWrite = new AtomicInteger();
    private final List<Rewind> rewinds = new CopyOnWriteArrayList<>();
    private final List<BackgroundPoller<Boolean>> pollers;
    private String lastWriter = "";
    private int lastLines;

    public BalancedClients(RandomLab lab, Supplier<List<String>> hosts) {
        this.lab = lab;
        this.hosts = hosts;
        pollers = List.of(
                BackgroundPoller.every(Duration.ofMillis(250), this::read),
                BackgroundPoller.every(Duration.ofMillis(700), this::write));
    }

    /** Returns when each request failed that no host answered, from an instant on. */
    public List<Instant> failuresSince(Instant from) {
        return failures.stream().filter(time -> time.isAfter(from)).toList();
    }

    /** Returns the acknowledged writes, each with the host that stored it. */
    public Map<String, String> writes() {
        return Map.copyOf(writes);
    }

    public List<Rewind> rewinds() {
        return List.copyOf(rewinds);
    }

    /** Returns the writes in a log. On a full disk, a write can end before its line does. */
    public static Set<String> writesIn(String log) {
        return WRITE.matcher(log).results().map(MatchResult::group).collect(Collectors.toSet());
    }

    public int requests() {
        return requests.get();
    }

    private boolean read() {
        Instant start = Instant.now();
        requests.incrementAndGet();
        boolean answered = get(RandomLab.WEB_PORT, "/").isPresent();
        if (!answered) {
            failures.add(start);
        }
        return answered;
    }

    /** Writes one at a time, so that each acknowledgement reports a longer log than the one before. */
    public synchronized boolean write() {
        String value = "w" + nextWrite.incrementAndGet();
        Matcher reply =
                STORED.matcher(get(RandomLab.DB_PORT, "/cgi-bin/put?" + value).orElse(""));
        if (!reply.lookingAt()) {
            return false;
        }
        int lines = Integer.parseInt(reply.group(2));
        if (lines <= lastLines) {
            rewinds.add(new Rewind(Instant.now(), lastWriter, lastLines, reply.group(1), lines));
        }
        lastWriter = reply.group(1);
        lastLines = lines;
        writes.put(value, lastWriter);
        return true;
    }

    /** Tries the hosts twice over, because a task can move to a host that was just tried. */
    public Optional<String> get(int port, String path) {
        List<String> candidates = new ArrayList<>(hosts.get());
        candidates.addAll(hosts.get());
        Optional.ofNullable(lastHost.get(port)).filter(candidates::contains).ifPresent(candidates::addFirst);
        for (String host : candidates) {
            Optional<String> reply = get(host, port, path);
            if (reply.isPresent()) {
                lastHost.put(port, host);
                return reply;
            }
        }
        return Optional.empty();
    }

    public Optional<String> get(String host, int port, String path) {
        try {
            HttpURLConnection connection =
                    (HttpURLConnection) URI.create("http://" + lab.address(host) + ":" + port + path)
                            .toURL()
                            .openConnection(Proxy.NO_PROXY);
            connection.setConnectTimeout(2_000);
            connection.setReadTimeout(10_000);
            try (InputStream body = connection.getInputStream()) {
                return Optional.of(new String(body.readAllBytes(), StandardCharsets.UTF_8));
            } finally {
                connection.disconnect();
            }
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        pollers.forEach(BackgroundPoller::close);
    }
}
