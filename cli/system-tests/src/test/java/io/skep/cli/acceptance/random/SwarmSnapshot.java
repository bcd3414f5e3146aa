package io.skep.cli.acceptance.random;

import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.RandomLab;
import io.skep.cli.scenarios.harness.TopologyShape;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A lab's hosts and swarm at one moment, as the {@code docker} command shows them.
 *
 * @param machines the ID of each host's container
 * @param replicas the running and desired tasks of each service, such as {@code 2/2}
 * @param foreign the ID and specification of the config that the test created behind skep's back, or empty
 */
record SwarmSnapshot(
        Instant time,
        Map<String, String> machines,
        List<JsonNode> nodes,
        List<JsonNode> services,
        Map<String, String> replicas,
        String foreign) {

    static final String FOREIGN = "foreign";

    private static final String READ = """
        docker node inspect --format 'node {{json .}}' $(docker node ls -q)
        services=$(docker service ls --format 'replicas {{.Name}} {{.Replicas}}')
        echo "$services"
        [ -z "$services" ] || docker service inspect --format 'service {{json .}}' $(echo "$services" | cut -d ' ' -f 2)
        docker config inspect --format 'foreign {{.ID}} {{json .Spec}}' foreign || true""";

    static SwarmSnapshot empty() {
        return new SwarmSnapshot(Instant.now(), Map.of(), List.of(), List.of(), Map.of(), "");
    }

    /** Asks each manager in turn. The snapshot has no nodes if none of them answers. */
    static SwarmSnapshot take(RandomLab lab, List<String> managers) throws InterruptedException {
        Instant time = Instant.now();
        Map<String, String> machines = new TreeMap<>();
        String filter = "label=io.skep.topology=" + lab.name();
        for (String line : lab.lab().docker("ps", "-a", "--filter", filter, "--format", "{{.Names}} {{.ID}}")) {
            String[] fields = line.substring(lab.name().length() + 1).split(" ", -1);
            machines.put(fields[0], fields[1]);
        }
        for (String manager : managers) {
            Result result = lab.attempt(manager, READ);
            if (result.exitCode() == 0) {
                Map<String, String> replicas = new TreeMap<>();
                lines(result, "replicas").stream()
                        .map(line -> line.split(" ", -1))
                        .forEach(fields -> replicas.put(fields[0], fields[1]));
                return new SwarmSnapshot(
                        time,
                        machines,
                        documents(result, "node"),
                        documents(result, "service"),
                        replicas,
                        String.join("", lines(result, FOREIGN)));
            }
        }
        return new SwarmSnapshot(time, machines, List.of(), List.of(), Map.of(), "");
    }

    private static List<String> lines(Result result, String kind) {
        return result.text()
                .lines()
                .filter(line -> line.startsWith(kind + " "))
                .map(line -> line.substring(kind.length() + 1))
                .toList();
    }

    private static List<JsonNode> documents(Result result, String kind) {
        return lines(result, kind).stream().map(JsonMapper.shared()::readTree).toList();
    }

    static String hostOf(JsonNode node) {
        return node.at("/Description/Hostname").asString("");
    }

    /** Returns the number of running tasks of a service. */
    int running(String service) {
        return Integer.parseInt(replicas.getOrDefault(service, "0/0").split("/", -1)[0]);
    }

    /** Returns one line for each host, node and service, in the words of {@link #describe(TopologyShape)}. */
    List<String> describe() {
        List<String> lines = new ArrayList<>();
        machines.keySet().forEach(host -> lines.add("host " + host));
        for (JsonNode node : nodes) {
            lines.add(String.join(
                    " ",
                    "node " + hostOf(node),
                    node.at("/Status/State").asString(""),
                    node.at("/Spec/Role").asString(""),
                    node.at("/ManagerStatus/Reachability").asString("-"),
                    node.at("/Spec/Availability").asString(""),
                    "tier=" + node.at("/Spec/Labels/tier").asString(""),
                    "disk=" + node.at("/Description/Engine/Labels/disk").asString(""),
                    "size=" + node.at("/Description/Engine/Labels/size").asString("")));
        }
        for (JsonNode service : services) {
            String name = service.at("/Spec/Name").asString("");
            JsonNode task = service.at("/Spec/TaskTemplate");
            String tasks = replicas.getOrDefault(name, "");
            lines.add(String.join(
                    " ",
                    "service " + name,
                    service.at("/Spec/Mode").has("Global") ? tasks.replaceFirst("^(\\d+)/\\1$", "global") : tasks,
                    task.at("/ContainerSpec/Image").asString(""),
                    "where="
                            + task.at("/Placement/Constraints")
                                    .valueStream()
                                    .map(constraint -> constraint.asString().replace(" ", ""))
                                    .filter(constraint -> !constraint.startsWith("node.labels.io.skep.volume."))
                                    .collect(Collectors.joining()),
                    "volume=" + task.at("/ContainerSpec/Mounts/0/Source").asString("")));
        }
        return lines.stream().sorted().toList();
    }

    /** Returns what {@link #describe()} shows once the swarm has converged to a shape. */
    static List<String> describe(TopologyShape shape) {
        List<String> lines = new ArrayList<>();
        shape.hosts().forEach((host, role) -> {
            lines.add("host " + host);
            if (role.equals("engine")) {
                return;
            }
            lines.add(String.join(
                    " ",
                    "node " + host,
                    "ready",
                    role,
                    role.equals("manager") ? "reachable" : "-",
                    shape.settings().getOrDefault("availability-" + host, "active"),
                    "tier=" + shape.setting("tier-" + host),
                    "disk=" + shape.setting("disk-" + host),
                    "size=" + shape.settings().getOrDefault("size", "none")));
        });
        shape.services()
                .forEach((name, size) -> lines.add(String.join(
                        " ",
                        "service " + name,
                        size.equals("global") ? size : size + "/" + size,
                        "img:" + shape.settings().getOrDefault("tag-" + name, "1"),
                        "where=" + shape.setting("where-" + name),
                        "volume=" + shape.setting("volume-" + name))));
        return lines.stream().sorted().toList();
    }
}
