package io.skep.cli.scenarios.harness;

import io.skep.cli.simulated.SimulatedWorld;
import io.skep.drivers.simulated.SimulatedMachine;
import io.skep.swarm.engineapi.document.KeptRelease;
import io.skep.swarm.fake.FakeSwarm;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The simulated fleet at one moment, read without skep.
 *
 * @param configuration what only an apply may change, such as {@code spec of web} or {@code /etc/docker/daemon.json on delta}
 * @param condition what other commands may change too, such as {@code power of delta} or {@code replicas of web}
 * @param data the content of each volume and old copy, by a name such as {@code data.old-1 on delta}
 */
public record FleetSnapshot(
        SortedMap<String, String> configuration, SortedMap<String, String> condition, SortedMap<String, String> data) {

    private static final String VOLUMES = "/var/lib/docker/volumes/";

    /** What skep's own labels contain, and the constraints that name them. */
    private static final String OWN_LABEL = "io.skep.";

    public static FleetSnapshot of(SimulatedWorld world) {
        FleetSnapshot snapshot = new FleetSnapshot(new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
        world.machines().all().forEach(machine -> snapshot.addMachine(world, machine));
        world.swarms().stream().filter(swarm -> !swarm.over()).forEach(swarm -> snapshot.addSwarm(world, swarm));
        return snapshot;
    }

    /** Returns the value of a condition, or an empty string if its subject does not exist. */
    public String condition(String name) {
        return condition.getOrDefault(name, "");
    }

    /** Describes the first entry in which two maps differ. */
    public static Optional<String> firstDifference(Map<String, ?> before, Map<String, ?> after) {
        SortedMap<String, Object> both = new TreeMap<>(before);
        both.putAll(after);
        return both.keySet().stream()
                .filter(name -> !before.containsKey(name) || !before.get(name).equals(after.get(name)))
                .findFirst()
                .map(name -> name + " from " + before.get(name) + " to " + after.get(name));
    }

    private void addMachine(SimulatedWorld world, SimulatedMachine machine) {
        String host = machine.tag().name();
        configuration.put("machine of " + host, Integer.toString(machine.number()));
        condition.put("power of " + host, machine.isOff() ? "off" : "on");
        for (String path : world.paths(host, "/etc/")) {
            configuration.put(path + " on " + host, world.file(host, path).orElseThrow());
        }
        for (String path : world.paths(host, VOLUMES)) {
            if (path.endsWith("/_data/data")) {
                String volume = path.substring(VOLUMES.length(), path.indexOf("/_data/"));
                data.put(volume + " on " + host, world.file(host, path).orElseThrow());
            }
        }
    }

    private void addSwarm(SimulatedWorld world, FakeSwarm swarm) {
        configuration.put("spec of swarm " + swarm.id(), swarm.spec().toString());
        for (String kind : List.of("networks", "secrets", "configs")) {
            // A kept release is skep's own record, which a rollback writes too.
            List<String> ids = swarm.objects(kind).stream()
                    .filter(object -> !object.at("/Spec/Labels").has(KeptRelease.LABEL))
                    .map(object -> object.path(object.has("ID") ? "ID" : "Id").asString(""))
                    .toList();
            configuration.put(kind + " of swarm " + swarm.id(), ids.toString());
        }
        swarm.objects("services").forEach(this::addService);
        for (JsonNode node : swarm.objects("nodes")) {
            world.names().stream()
                    .filter(host -> world.engine(host)
                            .member()
                            .nodeId()
                            .equals(node.path("ID").asString("")))
                    .forEach(host -> addNode(host, node));
        }
    }

    private void addService(ObjectNode service) {
        ObjectNode spec = (ObjectNode) service.path("Spec").deepCopy();
        String name = spec.path("Name").asString("");
        ObjectNode task = spec.withObject("TaskTemplate");
        condition.put(
                "replicas of " + name, spec.at("/Mode/Replicated/Replicas").asString("global"));
        condition.put("forced updates of " + name, task.path("ForceUpdate").asString("0"));
        task.remove("ForceUpdate");
        task.withObject("Placement")
                .withArray("Constraints")
                .removeIf(constraint -> constraint.asString("").contains(OWN_LABEL));
        // A command that keeps a task's files mounts its anonymous volume by name.
        task.withArray("/ContainerSpec/Mounts")
                .removeIf(mount -> !mount.has("Source")
                        || mount.at("/VolumeOptions/Labels").toString().contains(OWN_LABEL + "kept"));
        configuration.put(
                "spec of " + name, spec.without(List.of("Mode", "Labels")).toString());
    }

    private void addNode(String host, JsonNode node) {
        condition.put("availability of " + host, node.at("/Spec/Availability").asString(""));
        configuration.put("role of " + host, node.at("/Spec/Role").asString(""));
        node.at("/Spec/Labels").forEachEntry((label, value) -> {
            Map<String, String> facts = label.startsWith(OWN_LABEL) ? condition : configuration;
            facts.put("label " + label + " of " + host, value.asString(""));
        });
    }
}
