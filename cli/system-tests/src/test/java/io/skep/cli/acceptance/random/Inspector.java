package io.skep.cli.acceptance.random;

import io.skep.cli.acceptance.harness.BalancedClients;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.RandomLab;
import io.skep.cli.acceptance.harness.SecretScanner;
import io.skep.cli.scenarios.harness.SecretSpelling;
import io.skep.cli.scenarios.harness.TopologyShape;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import tools.jackson.databind.JsonNode;

/**
 * Checks the guarantees on a lab from outside: with the engines' events, the {@code docker} command and HTTP requests. Of
 * skep it knows only the exit codes and the output.
 */
final class Inspector {

    private static final SecretScanner SECRETS = new SecretScanner(SecretSpelling.inClearAndBase64(
            List.of(TopologyShape.SECRET_PREFIX, "SWMTKN-1-", "SWMKEY-1-", "PRIVATE KEY-")));
    private static final Set<Integer> FAILURE_CODES = Set.of(1, 5, 6, 8, 9, 10, 11);

    /** The effects under which a service with several tasks always has one that runs. */
    private static final Set<String> GRADUAL_EFFECTS = Set.of("restart", "reschedule", "scale_down");

    private static final List<String> KEY_FILES = List.of(".skep/keys/lab_ed25519", ".skep/keys/swarm_unlock_key");

    private final RandomLab lab;
    private final EngineEvents events;
    private final BalancedClients clients;
    private final BiConsumer<String, String> violated;
    private final VolumeInspector volume;
    private final Set<String> erased = new HashSet<>();
    private final Set<String> leftBehind = new HashSet<>();

    Inspector(RandomLab lab, EngineEvents events, BalancedClients clients, BiConsumer<String, String> violated) {
        this.lab = lab;
        this.events = events;
        this.clients = clients;
        this.violated = violated;
        this.volume = new VolumeInspector(lab, events, clients, violated);
    }

    /** Checks a command that ran with {@code -json} to its end. */
    void checkExit(Result result) {
        if (result.exitCode() != 0 && !FAILURE_CODES.contains(result.exitCode())) {
            violated.accept("EndsInTime", "exit code " + result.exitCode());
        } else if (result.exitCode() != 0 && !result.text().contains("\"next_steps\":[{")) {
            violated.accept("AdviceWorks", "exit code " + result.exitCode() + " without a next step");
        }
    }

    /** Searches the outputs, the state and its journals. Only the files in which skep keeps a key may hold one. */
    void checkSecrets(Path... directories) throws IOException {
        for (Path directory : directories) {
            SECRETS.scanFiles(directory).stream()
                    .filter(file -> KEY_FILES.stream().noneMatch(file::endsWith))
                    .forEach(file -> violated.accept("NoSecretsExposed", file + " has a secret"));
        }
    }

    /** Returns how the swarm, and the pages that its web servers send, differ from a shape. */
    List<String> differences(SwarmSnapshot snapshot, TopologyShape shape) {
        List<String> differences = new ArrayList<>();
        List<String> unexpected = new ArrayList<>(snapshot.describe());
        for (String line : SwarmSnapshot.describe(shape)) {
            if (!unexpected.remove(line)) {
                differences.add("missing: " + line);
            }
        }
        unexpected.forEach(line -> differences.add("unexpected: " + line));
        String page = shape.setting("page") + TopologyShape.SECRET_PREFIX + shape.setting("token");
        long serving = events.hosts().stream()
                .filter(host -> clients.get(host, RandomLab.WEB_PORT, "/").equals(Optional.of(page)))
                .count();
        if (serving != snapshot.running("web")) {
            differences.add(serving + " hosts serve the current config and secret");
        }
        return differences;
    }

    /** Checks an episode that has ended, and returns the hosts that the swarm evicted by itself. */
    Set<String> check(Episode episode, SwarmSnapshot after) throws InterruptedException {
        Set<String> evicted =
                EventChecks.run(episode, events.since(episode.before().time()), after, violated);
        boolean calm = episode.struck().isEmpty() && evicted.isEmpty();
        if (calm) {
            checkRequests(episode);
        }
        String holder = episode.shapeAt(after.time()).setting("holder-data");
        if (holder.isEmpty()) {
            checkWrites(episode, calm);
        } else {
            volume.check(episode, holder);
        }
        episode.before().machines().forEach((host, id) -> {
            if (!id.equals(after.machines().get(host))
                    && !episode.vanished().contains(host)
                    && episode.applies().stream().allMatch(apply -> keeps(episode.from(), apply.shape(), host))) {
                violated.accept("NoUnintendedDestroy", host + " was destroyed");
            }
        });
        String foreign = episode.before().foreign();
        if (!foreign.isEmpty() && !foreign.equals(after.foreign())) {
            violated.accept("ForeignUntouched", "the config " + foreign + " is now \"" + after.foreign() + "\"");
        }
        return evicted;
    }

    private static boolean keeps(TopologyShape from, TopologyShape to, String host) {
        return to.hosts().containsKey(host) && from.setting(from.imageKey(host)).equals(to.setting(to.imageKey(host)));
    }

    private void checkRequests(Episode episode) {
        boolean promised = episode.before().running("web") > 1
                && episode.announced("services", "service.web")
                        .flatMap(service -> service.path("effects").valueStream())
                        .map(JsonNode::asString)
                        .allMatch(GRADUAL_EFFECTS::contains);
        List<Instant> failures = clients.failuresSince(episode.before().time());
        if (promised && !failures.isEmpty()) {
            violated.accept(
                    "NoFailedRequest",
                    failures.size() + " requests failed, from " + failures.getFirst() + " to " + failures.getLast());
        }
    }

    /**
     * Each acknowledged write must be in a volume of the host that took it, unless the plan destroys that host. The
     * database must also still serve it, unless the plan said that it may leave its data behind, or a fault moved it.
     */
    private void checkWrites(Episode episode, boolean calm) throws InterruptedException {
        Map<String, String> writes = clients.writes();
        Set<String> stored = new HashSet<>();
        for (String host : new TreeSet<>(writes.values())) {
            stored.addAll(BalancedClients.writesIn(
                    lab.attempt(host, "cat /var/lib/docker/volumes/*/_data/log").text()));
        }
        List<String> lost = writes.keySet().stream()
                .filter(write -> !stored.contains(write) && erased.add(write))
                .filter(write -> !episode.vanished().contains(writes.get(write))
                        && !episode.announces("losses", "host." + writes.get(write)))
                .toList();
        if (!lost.isEmpty()) {
            violated.accept("NoWriteLost", lost.size() + " writes are in no volume, such as " + lost.getFirst());
        }
        Set<String> served =
                BalancedClients.writesIn(clients.get(RandomLab.DB_PORT, "/log").orElse(""));
        List<String> parted = writes.keySet().stream()
                .filter(write -> !served.contains(write) && leftBehind.add(write))
                .toList();
        if (calm
                && !parted.isEmpty()
                && !episode.announces("left_behind", "service.db")
                && !episode.announces("losses", "service.db")) {
            violated.accept(
                    "NoWriteLeftBehind",
                    "db no longer serves " + parted.size() + " writes, such as " + parted.getFirst());
        }
    }

    /** Checks that no container, network or volume of the lab is left. */
    void checkDestroyed(Set<String> volumes) throws InterruptedException {
        List<String> left = new ArrayList<>(lab.lab().hosts());
        left.addAll(lab.lab().networks());
        lab.lab().allVolumes().stream().filter(volumes::contains).forEach(left::add);
        if (!left.isEmpty()) {
            violated.accept("NothingLeaks", "destroy left " + left);
        }
    }
}
