package io.skep.cli.acceptance.harness;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * What skep said that a command would do. Hosts are given by their address, such as {@code host.n["m1"]}.
 *
 * @param deleted the addresses of the resources that it deletes or replaces
 */
public record Announcement(JsonNode impact, Set<String> deleted) {

    /** For a command that has no plan, or must not touch a server whatever its plan is. */
    public static final Announcement NOTHING = new Announcement(MissingNode.getInstance(), Set.of());

    private static final Set<String> ENGINE_UNITS = Set.of("docker.service", "docker.socket", "containerd.service");

    /** Reads the output of a command that ran with {@code -json}. */
    public static Announcement ofEvents(String output) {
        List<JsonNode> events = output.lines()
                .filter(line -> line.startsWith("{"))
                .map(JsonMapper.shared()::readTree)
                .toList();
        return new Announcement(
                events.stream()
                        .flatMap(event -> Stream.of(event.path("impact"), event.at("/changes/impact")))
                        .filter(JsonNode::isObject)
                        .findFirst()
                        .orElse(MissingNode.getInstance()),
                events.stream()
                        .filter(event -> is(event, "type", "planned_change"))
                        .map(event -> event.required("change"))
                        .filter(change -> is(change, "action", "delete") || is(change, "action", "replace"))
                        .map(change -> change.requiredAt("/resource/addr").asString())
                        .collect(Collectors.toSet()));
    }

    boolean boots(String host) {
        return lists("powered_off", host) || entries("reboots", host).findAny().isPresent();
    }

    /** The drain of a node that leaves does not announce a restart of its engine. */
    public boolean restartsEngine(String host) {
        return impact.path("restart_causes").has(host) || lists("undrained_restarts", host) || drains(host, "restart");
    }

    public boolean drains(String host, String purpose) {
        return impact.path("drains")
                .valueStream()
                .flatMap(JsonNode::valueStream)
                .anyMatch(drain -> is(drain, "address", partOf(host, "node")) && is(drain, "purpose", purpose));
    }

    boolean restartsUnit(String host, String unit) {
        return namesUnit(host, unit, "restart") || (ENGINE_UNITS.contains(unit) && restartsEngine(host));
    }

    boolean stopsUnit(String host, String unit) {
        return namesUnit(host, unit, "stop")
                || (ENGINE_UNITS.contains(unit) && deleted.contains(partOf(host, "engine")));
    }

    private boolean namesUnit(String host, String unit, String effect) {
        return entries("units", host)
                .filter(entry -> is(entry, "effect", effect))
                .map(entry -> entry.required("name").asString())
                .anyMatch(name -> unit.equals(name) || unit.equals(name + ".service"));
    }

    /** Returns whether a list of the impact has that address. */
    public boolean lists(String key, String address) {
        return impact.path(key).valueStream().anyMatch(each -> each.asString("").equals(address));
    }

    /** Returns the objects with that address in a list of the impact. */
    public Stream<JsonNode> entries(String key, String address) {
        return impact.path(key).valueStream().filter(entry -> is(entry, "address", address));
    }

    private static String partOf(String host, String kind) {
        return kind + host.substring(host.indexOf('.'));
    }

    private static boolean is(JsonNode object, String key, String value) {
        return object.path(key).asString("").equals(value);
    }
}
