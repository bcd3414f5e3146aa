package io.skep.cli.acceptance.random;

import io.skep.cli.acceptance.harness.BalancedClients;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.RandomLab;
import io.skep.cli.scenarios.harness.SilentNeeds;
import io.skep.cli.scenarios.harness.TopologyShape;
import io.skep.plans.retry.RetryPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** Checks guarantees 24 and 25 on a lab, for one host that stays down or cut off across applies. */
final class OutageInspector {

    private static final int PARTIAL = 6;
    private static final RetryPolicy SETTLING = RetryPolicy.ofTimeout(Duration.ofMinutes(2), Duration.ofSeconds(2));

    private final RandomLab lab;
    private final EngineEvents events;
    private final BalancedClients clients;
    private final BiConsumer<String, String> violated;
    private final String host;
    private final String role;
    private String dataHost;
    private boolean isStranded;
    private boolean isLost;

    /** Starts an outage in a swarm that matches the shape. */
    OutageInspector(
            RandomLab lab,
            EngineEvents events,
            BalancedClients clients,
            BiConsumer<String, String> violated,
            String host,
            TopologyShape shape) {
        this.lab = lab;
        this.events = events;
        this.clients = clients;
        this.violated = violated;
        this.host = host;
        this.role = shape.hosts().getOrDefault(host, "");
        this.dataHost = shape.setting("holder-data");
    }

    String host() {
        return host;
    }

    /** Checks an apply that ran to its end while the host was silent. */
    void checkApply(TopologyShape shape, Result result) throws InterruptedException {
        if (result.exitCode() != 0 && result.exitCode() != PARTIAL) {
            violated.accept("WorkGoesOn", "the apply beside " + host + " exited with " + result.exitCode());
            return;
        } else if (shape.planOptions().isPartial()) {
            return;
        }
        isLost |= shape.setting("lost").equals(host);
        SilentNeeds needs = new SilentNeeds(shape, Set.of(host), Map.of(host, role), Map.of("data", dataHost));
        List<String> unmade = SETTLING.last(
                () -> unmade(shape), lines -> blocked(lines, needs).isEmpty());
        if (!blocked(unmade, needs).isEmpty()) {
            violated.accept("WorkGoesOn", "these do not need " + host + ", but are missing: " + blocked(unmade, needs));
        }
        if (!needs.ofVolume("data")) {
            isStranded |= dataHost.equals(host);
            dataHost = shape.setting("holder-data");
        }
        if (result.exitCode() == 0 && !(unmade.isEmpty() && dataHost.equals(shape.setting("holder-data")))) {
            violated.accept("WorkGoesOn", "the apply exited with 0, and left out " + unmade + " or a move");
        }
    }

    /** Returns the lines of the shape that the swarm lacks, apart from what the silence itself changes. */
    private List<String> unmade(TopologyShape shape) throws InterruptedException {
        List<String> actual = SwarmSnapshot.take(lab, events.managers()).describe().stream()
                .map(this::withoutSilence)
                // The node of a lost host stays paused until an apply takes it back.
                .map(line ->
                        isLost && line.startsWith("node " + host + " ") ? line.replace(" pause ", " active ") : line)
                .toList();
        List<String> desired = new ArrayList<>(
                SwarmSnapshot.describe(shape).stream().map(this::withoutSilence).toList());
        desired.removeAll(actual);
        String page = shape.setting("page") + TopologyShape.SECRET_PREFIX + shape.setting("token");
        if (!clients.get(RandomLab.WEB_PORT, "/").equals(Optional.of(page))) {
            desired.add("the current config and secret");
        }
        return desired;
    }

    /** The swarm's count of running tasks may include those that it last saw on the silent node. */
    private String withoutSilence(String line) {
        return line.startsWith("node " + host + " ")
                ? line.replaceFirst(" (ready|down|unknown) ", " ").replace("unreachable", "reachable")
                : line.replaceFirst("^(service \\w+ )\\d+/", "$1");
    }

    private List<String> blocked(List<String> unmade, SilentNeeds needs) {
        return unmade.stream()
                .filter(line -> !line.startsWith("node " + host + " "))
                .filter(line -> !(line.startsWith("service db ") && needs.ofService("db")))
                .toList();
    }

    /** Checks, before any apply, that the host stops serving its old copy once it has reconnected. */
    void checkReconnected() throws InterruptedException {
        if (isStranded
                && SETTLING.last(() -> clients.get(host, RandomLab.DB_PORT, "/log"), Optional::isEmpty)
                        .isPresent()) {
            violated.accept("ReturnDoesNoHarm", host + " still serves its old copy of the volume");
        }
    }

    /** Checks the first whole apply after the return, and the output of {@code skep volume list} after it. */
    void checkTakenBack(Result apply, Result volumeList) throws InterruptedException {
        if (apply.exitCode() != 0) {
            violated.accept("ReturnDoesNoHarm", "the apply after the return exited with " + apply.exitCode());
        }
        if (!isStranded) {
            return;
        }
        Set<String> kept = BalancedClients.writesIn(
                lab.attempt(host, "cat /var/lib/docker/volumes/*/_data/log").text());
        Set<String> missing = clients.writes().entrySet().stream()
                .filter(write -> write.getValue().equals(host) && !kept.contains(write.getKey()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        if (!missing.isEmpty()) {
            violated.accept("ReturnDoesNoHarm", host + " no longer has " + missing.size() + " of its writes");
        }
        if (volumeList.text().lines().noneMatch(line -> line.matches("data\\.old-\\S+ +" + host + " .*"))) {
            violated.accept("ReturnDoesNoHarm", "skep volume list shows no copy on " + host);
        }
    }
}
