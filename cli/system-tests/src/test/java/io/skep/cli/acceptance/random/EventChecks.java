package io.skep.cli.acceptance.random;

import io.skep.cli.acceptance.random.EngineEvents.Entry;
import io.skep.cli.scenarios.harness.TopologyShape;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Replays the engines' events of an episode, and checks the guarantees that must hold at every moment. */
final class EventChecks {

    private final Episode episode;
    private final BiConsumer<String, String> violated;
    private final Map<String, String> hostOfNode = new HashMap<>();
    private final Set<String> activeNodes = new HashSet<>();
    private final Set<String> voters = new TreeSet<>();
    private final Set<String> listening = new TreeSet<>();
    private final Set<String> outOfService = new TreeSet<>();
    private final Set<String> evicted = new TreeSet<>();

    private EventChecks(Episode episode, BiConsumer<String, String> violated) {
        this.episode = episode;
        this.violated = violated;
    }

    /**
     * Reports each violation with the name of its guarantee. Returns the hosts that the swarm took for dead while they were
     * in service and no fault had struck them, as it does with a host that gets no processor time.
     */
    static Set<String> run(
            Episode episode, List<Entry> events, SwarmSnapshot after, BiConsumer<String, String> violated) {
        EventChecks checks = new EventChecks(episode, violated);
        events.stream()
                .filter(event -> event.what().startsWith("node ")
                        && !event.attribute("name").isEmpty())
                .forEach(event -> checks.hostOfNode.putIfAbsent(event.id(), event.attribute("name")));
        Stream.concat(episode.before().nodes().stream(), after.nodes().stream())
                .forEach(node -> checks.hostOfNode.put(node.path("ID").asString(), SwarmSnapshot.hostOf(node)));
        episode.before().nodes().forEach(checks::start);
        events.forEach(checks::replay);
        return checks.evicted;
    }

    private void start(JsonNode node) {
        if (node.at("/Spec/Availability").asString().equals("active")) {
            activeNodes.add(node.path("ID").asString());
        }
        if (node.has("ManagerStatus")) {
            voters.add(SwarmSnapshot.hostOf(node));
            listening.add(SwarmSnapshot.hostOf(node));
        }
    }

    private void replay(Entry event) {
        String node = hostOfNode.getOrDefault(event.id(), "");
        switch (event.what()) {
            case "manager up" -> {
                voters.add(event.host());
                listening.add(event.host());
            }
            case "manager down" -> {
                listening.remove(event.host());
                checkQuorum(event, event.host());
            }
            case "engine stop" -> {
                if (activeNodes.stream().anyMatch(id -> event.host().equals(hostOfNode.get(id)))) {
                    reportUndrained(event.host(), "its engine stopped", event.time());
                }
            }
            case "node create" -> {
                if (isWantedActive(node, event.time())) {
                    activeNodes.add(event.id());
                }
                outOfService.remove(node);
            }
            case "node remove" -> {
                if (activeNodes.remove(event.id())) {
                    reportUndrained(node, "its node was removed", event.time());
                }
            }
            case "node update" -> update(event, node);
            case "container die" -> checkImpact(event);
            default -> {}
        }
    }

    private void update(Entry event, String host) {
        if (event.attribute("desiredrole.new").equals("worker") && voters.remove(host)) {
            checkQuorum(event, host);
        }
        if (event.attribute("state.new").equals("down")
                && activeNodes.contains(event.id())
                && !episode.struck().contains(host)) {
            evicted.add(host);
        }
        String availability = event.attribute("availability.new");
        if (availability.equals("active")) {
            activeNodes.add(event.id());
            outOfService.remove(host);
        } else if (!availability.isEmpty()
                && activeNodes.remove(event.id())
                && isWantedActive(host, event.time())
                && !episode.struck().contains(host)) {
            outOfService.add(host);
            outOfService.removeIf(other -> !isWantedActive(other, event.time()));
            String batch = episode.shapeAt(event.time()).settings().getOrDefault("batch", "1");
            if (outOfService.size() > Integer.parseInt(batch)) {
                violated.accept("WithinBatch", outOfService + " are out of service at " + event.time());
            }
        }
    }

    private boolean isWantedActive(String host, Instant time) {
        TopologyShape shape = episode.shapeAt(time);
        return shape.hosts().containsKey(host)
                && shape.setting("availability-" + host).isEmpty();
    }

    /** A swarm's only manager cannot restart and keep a quorum. */
    private void checkQuorum(Entry event, String host) {
        long present = voters.stream()
                .filter(voter ->
                        listening.contains(voter) || episode.surprised().contains(voter))
                .count();
        if (voters.size() > 1
                && present * 2 <= voters.size()
                && !episode.surprised().contains(host)) {
            violated.accept(
                    "QuorumHeld", "of the managers " + voters + ", only " + listening + " listen at " + event.time());
        }
    }

    private void reportUndrained(String host, String what, Instant time) {
        if (!episode.struck().contains(host)) {
            violated.accept("DrainedFirst", host + " was active when " + what + " at " + time);
        }
    }

    private void checkImpact(Entry event) {
        String service = event.attribute("com.docker.swarm.service.name");
        if (!service.isEmpty()
                && !episode.announces("services", "service." + service)
                && !episode.struck().contains(event.host())
                && !evicted.contains(event.host())) {
            violated.accept(
                    "ImpactIsUpperBound",
                    "a task of " + service + " stopped on " + event.host() + " at " + event.time());
        }
    }
}
