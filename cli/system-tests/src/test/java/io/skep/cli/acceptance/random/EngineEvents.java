package io.skep.cli.acceptance.random;

import io.skep.cli.acceptance.harness.BackgroundPoller;
import io.skep.cli.acceptance.harness.RandomLab;
import io.skep.cli.scenarios.harness.TopologyShape;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Collects {@code docker events} from every host of a lab, across restarts and replacements. It adds what an engine
 * cannot report itself: {@code engine stop} when its stream ends, and {@code manager up} and {@code manager down} when
 * it opens or closes the swarm's port. All hosts share this machine's clock.
 */
final class EngineEvents implements AutoCloseable {

    record Entry(Instant time, String host, String what, String id, Map<String, String> attributes) {
        String attribute(String name) {
            return attributes.getOrDefault(name, "");
        }
    }

    /** A request to a stopped engine would start it through its socket, so the script waits until it is active. */
    private static final String FOLLOW = """
        while :; do
          if systemctl is-active -q docker; then
            echo up
            docker events --since "$0" --format json -f type=node -f event=create -f event=update -f event=remove &
            docker events --since "$0" --format json -f type=container -f event=start -f event=die
            echo down
            wait
          fi
          sleep 1
        done""";

    private final RandomLab lab;
    private final Instant start = Instant.now();
    private final Set<Entry> entries = ConcurrentHashMap.newKeySet();
    private final Set<String> managers = ConcurrentHashMap.newKeySet();
    private final Map<String, Process> followers = new ConcurrentHashMap<>();
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private final List<BackgroundPoller<Boolean>> pollers = new ArrayList<>();

    EngineEvents(RandomLab lab) {
        this.lab = lab;
        for (String host : TopologyShape.NAMES) {
            pollers.add(BackgroundPoller.every(Duration.ofMillis(300), () -> probeManager(host)));
        }
        pollers.add(BackgroundPoller.every(Duration.ofSeconds(2), this::followNewHosts));
    }

    /** Returns the hosts that accept connections as managers. */
    List<String> managers() {
        return managers.stream().sorted().toList();
    }

    /**
     * Returns the hosts that are running. Connect to no others: without the lab's network, their addresses lead to this
     * machine's default route.
     */
    List<String> hosts() {
        return followers.keySet().stream().sorted().toList();
    }

    /** Returns the events from an instant on, oldest first. Each manager reports each change of a node. */
    List<Entry> since(Instant from) {
        pollers.forEach(poller -> failures.addAll(poller.failures()));
        if (!failures.isEmpty()) {
            throw new IllegalStateException("events were missed", failures.getFirst());
        }
        return entries.stream()
                .filter(entry -> !entry.time().isBefore(from))
                .sorted(Comparator.comparing(Entry::time))
                .toList();
    }

    private boolean probeManager(String host) {
        boolean up = followers.containsKey(host) && lab.accepts(host, 2377);
        if (up ? managers.add(host) : managers.remove(host)) {
            note(host, up ? "manager up" : "manager down");
        }
        return up;
    }

    /** Starts to read the events of each running host that has no reader yet. */
    private boolean followNewHosts() throws IOException, InterruptedException {
        String filter = "label=io.skep.topology=" + lab.name();
        List<String> running = lab.lab().docker("ps", "--filter", filter, "--format", "{{.Names}}");
        for (String host : TopologyShape.NAMES) {
            if (running.contains(lab.container(host)) && !followers.containsKey(host)) {
                Process process = new ProcessBuilder(
                                "docker", "exec", lab.container(host), "sh", "-c", FOLLOW, start.toString())
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
                followers.put(host, process);
                Thread.ofPlatform()
                        .daemon()
                        .uncaughtExceptionHandler((_, failure) -> failures.add(failure))
                        .start(() -> read(host, process));
            }
        }
        return true;
    }

    private void read(String host, Process process) {
        boolean up = false;
        try (BufferedReader lines = process.inputReader()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.startsWith("{")) {
                    entries.add(parse(host, JsonMapper.shared().readTree(line)));
                } else if (line.equals("down")) {
                    note(host, "engine stop");
                    up = false;
                } else {
                    up |= line.equals("up");
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (up) {
            note(host, "engine stop");
        }
        followers.remove(host);
    }

    private static Entry parse(String host, JsonNode event) {
        Map<String, String> attributes = new TreeMap<>();
        event.at("/Actor/Attributes").forEachEntry((key, value) -> attributes.put(key, value.asString()));
        return new Entry(
                Instant.ofEpochSecond(0, event.path("timeNano").asLong()),
                host,
                event.path("Type").asString() + " " + event.path("Action").asString(),
                event.at("/Actor/ID").asString(),
                attributes);
    }

    private void note(String host, String what) {
        entries.add(new Entry(Instant.now(), host, what, "", Map.of()));
    }

    @Override
    public void close() {
        pollers.forEach(BackgroundPoller::close);
        followers.values().forEach(Process::destroy);
    }
}
