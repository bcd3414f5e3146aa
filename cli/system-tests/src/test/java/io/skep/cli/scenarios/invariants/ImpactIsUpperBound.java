package io.skep.cli.scenarios.invariants;

import io.skep.cli.scenarios.harness.TrialResult;
import io.skep.cli.simulation.SimulationHarness;
import io.skep.drivers.simulated.SimulatedMachine;
import io.skep.plans.core.format.Sha256;
import io.skep.plans.resource.Address;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.fake.FakeSwarm;
import io.skep.swarm.service.mount.SimulatedTaskFiles;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Guarantee 16: the impact names every service whose tasks an apply or another command stops, and every service that it parts from a
 * volume. What happened is read from the simulated swarm's tasks before and after the run, without the placement model.
 */
public final class ImpactIsUpperBound implements Invariant {
    /** The faults that take hosts down, which stops tasks without skep's doing. */
    private static final Pattern HOST_FAULTS = Pattern.compile("reboot|gone");

    /** Where every task has files in an anonymous volume. */
    private static final String SCRATCH = "/scratch";

    private Map<String, RunningTask> previous = Map.of();

    /** The tasks of each service when it last had any, because its data stays on their machines while it has none. */
    private final Map<String, List<RunningTask>> lastRan = new HashMap<>();

    /** Whether a drain has given every service extra tasks, which a later run may have to end. */
    private boolean hasSurgedAll;

    /** What {@code stop -all} said that services may leave behind. That happens only when they run again, perhaps on the first host that starts. */
    private final List<JsonNode> leftByShutdown = new ArrayList<>();

    /** A task on a node that is up. {@code machine} is the node's IP address, which a replaced host does not keep. */
    private record RunningTask(String service, String host, String machine, boolean surges, List<String> volumes) {}

    @Override
    public Optional<String> findViolation(SimulationHarness harness, TrialResult result) {
        Map<String, RunningTask> current = runningTasks(harness);
        hasSurgedAll |= result.operation().words().contains("-surge=all");
        Optional<String> violation = result.impact()
                .filter(_ -> !HOST_FAULTS.matcher(result.operation().faults()).find())
                .flatMap(impact -> unnamedStop(impact, current)
                        .or(() -> unnamedParting(impact, current, harness))
                        .or(() -> unnamedErasure(impact, current))
                        .or(() -> unnamedOutage(impact, current, result)));
        if (result.operation().words().containsAll(List.of("stop", "-all"))) {
            result.impact().orElseThrow().path("left_behind").forEach(leftByShutdown::add);
        }
        leftByShutdown.removeIf(named -> current.entrySet().stream()
                .anyMatch(task -> !previous.containsKey(task.getKey())
                        && isAbout(named, task.getValue().service())));
        writeFiles(harness, current);
        previous = current;
        lastRan.putAll(current.values().stream().collect(Collectors.groupingBy(RunningTask::service)));
        Set<String> existing = objects(harness, "services")
                .map(service -> service.at("/Spec/Name").asString(""))
                .collect(Collectors.toSet());
        lastRan.keySet().retainAll(existing);
        return violation;
    }

    /** The files count as disposable, so that no warning changes the course of the run. */
    private static void writeFiles(SimulationHarness harness, Map<String, RunningTask> tasks) {
        tasks.forEach((key, task) -> {
            ObjectNode json = EngineJson.object().put("ID", key.substring(key.indexOf('/') + 1));
            json.withArray("/Spec/ContainerSpec/Mounts").addObject().put("Target", SCRATCH);
            SwarmTask writer = new SwarmTask(json);
            String note = SimulatedTaskFiles.note(writer, task.service(), Sha256.hex(key), SCRATCH);
            harness.machines().stream()
                    .filter(machine -> machine.address().equals(task.machine()))
                    .forEach(machine -> harness.world()
                            .write(machine.tag().name(), SimulatedTaskFiles.notesFile(writer.id()), note));
        });
    }

    private Optional<String> unnamedErasure(JsonNode impact, Map<String, RunningTask> current) {
        List<JsonNode> losses = impact.path("losses")
                .valueStream()
                .filter(loss -> loss.path("kind").asString("").equals("anonymous_volumes"))
                .toList();
        return previous.entrySet().stream()
                .filter(entry -> !current.containsKey(entry.getKey()))
                .map(Map.Entry::getValue)
                .filter(task -> losses.stream().noneMatch(loss -> isAbout(loss, task.service())))
                .findFirst()
                .map(task -> "the task of " + task.service() + " on " + task.host()
                        + " lost its files, but the impact is " + impact);
    }

    /** A service that the plan promised to keep serving still has a task afterward. */
    private Optional<String> unnamedOutage(JsonNode impact, Map<String, RunningTask> current, TrialResult result) {
        return impact.path("services")
                .valueStream()
                .filter(named -> result.isComplete()
                        && named.path("availability").asString("").equals("serving"))
                .filter(named -> runs(named, previous) && !runs(named, current))
                .findFirst()
                .map(named -> "a service is down, but the impact has " + named);
    }

    private static boolean runs(JsonNode named, Map<String, RunningTask> tasks) {
        return tasks.values().stream().anyMatch(task -> isAbout(named, task.service()));
    }

    private Optional<String> unnamedStop(JsonNode impact, Map<String, RunningTask> current) {
        return previous.entrySet().stream()
                .filter(entry -> !current.containsKey(entry.getKey()))
                .map(Map.Entry::getValue)
                .filter(task -> impact.path("services")
                        .valueStream()
                        .noneMatch(named -> isAbout(named, task.service()) && explains(named, task, impact)))
                .findFirst()
                .map(task -> "the task of " + task.service() + " on " + task.host() + " stopped, but the impact is "
                        + impact);
    }

    /** A service that is only rescheduled loses no task on other nodes, except when the extra tasks of a surge end. */
    private boolean explains(JsonNode named, RunningTask task, JsonNode impact) {
        return !texts(named.path("effects")).equals(List.of("reschedule"))
                || task.surges()
                || hasSurgedAll
                || Stream.concat(
                                impact.path("drains").findValues("address").stream(),
                                impact.path("undrained_restarts").valueStream())
                        .map(address -> Address.parse(address.asString()))
                        .anyMatch(address ->
                                address.withoutDeposedSuffix().label().equals(task.host()));
    }

    private Optional<String> unnamedParting(
            JsonNode impact, Map<String, RunningTask> current, SimulationHarness harness) {
        Set<String> machines =
                harness.machines().stream().map(SimulatedMachine::address).collect(Collectors.toSet());
        for (List<RunningTask> earlier : lastRan.values()) {
            String service = earlier.getFirst().service();
            List<RunningTask> now = current.values().stream()
                    .filter(task -> task.service().equals(service))
                    .toList();
            boolean startedElsewhere = now.stream()
                    .anyMatch(task ->
                            earlier.stream().noneMatch(old -> old.machine().equals(task.machine())));
            for (RunningTask old : earlier) {
                boolean destroyed = previous.containsValue(old) && !machines.contains(old.machine());
                boolean left = startedElsewhere
                        && now.stream().noneMatch(task -> task.machine().equals(old.machine()));
                for (String volume : old.volumes()) {
                    boolean unmounted = !now.isEmpty()
                            && now.stream().noneMatch(task -> task.volumes().contains(volume));
                    boolean saidLost = harness.volumes().isGivenUp(volume)
                            || impact.path("losses").valueStream().anyMatch(loss -> isLossOf(loss, service, volume));
                    // A declared volume goes with its service, which VolumesComplete checks. DataStays checks a single
                    // task's.
                    boolean stays = !harness.volumes().follows(volume)
                            && !harness.data().hasKept(volume)
                            && !movesVolumeOf(service, impact);
                    boolean saidLeft = Stream.concat(impact.path("left_behind").valueStream(), leftByShutdown.stream())
                            .anyMatch(named -> isAbout(named, service)
                                    && texts(named.path("volumes")).contains(volume));
                    if (!saidLost && ((destroyed && stays) || (((left && stays) || unmounted) && !saidLeft))) {
                        return Optional.of(service + " was parted from " + volume + " on " + old.host()
                                + ", but the impact is " + impact);
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** A volume without a block has an address too. */
    private static boolean isLossOf(JsonNode loss, String service, String volume) {
        return loss.path("address").asString().equals("volume." + volume)
                || (isAbout(loss, service) && texts(loss.path("volumes")).contains(volume));
    }

    private static boolean movesVolumeOf(String service, JsonNode impact) {
        return impact.path("volumes")
                .valueStream()
                .anyMatch(move -> texts(move.path("services")).contains("service." + service));
    }

    private static List<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asString).toList();
    }

    private static boolean isAbout(JsonNode entry, String service) {
        Address address = Address.parse(entry.path("address").asString());
        return address.is("service")
                && address.withoutDeposedSuffix().dashedName().equals(service);
    }

    private static Map<String, RunningTask> runningTasks(SimulationHarness harness) {
        harness.world().swarms().forEach(FakeSwarm::reconcile);
        Map<String, JsonNode> byId = new HashMap<>();
        Stream.concat(objects(harness, "nodes"), objects(harness, "services"))
                .forEach(object -> byId.put(object.path("ID").asString(""), object));
        Map<String, RunningTask> tasks = new TreeMap<>();
        objects(harness, "tasks").forEach(task -> {
            JsonNode node = byId.get(task.path("NodeID").asString(""));
            JsonNode service = byId.get(task.path("ServiceID").asString(""));
            if (node != null
                    && service != null
                    && task.at("/Status/State").asString("").equals("running")
                    && !new SwarmTask(task).isStoppingSlowly()
                    && node.at("/Status/State").asString("").equals("ready")) {
                tasks.put(
                        service.path("ID").asString("") + "/" + task.path("ID").asString(""),
                        new RunningTask(
                                service.at("/Spec/Name").asString(""),
                                node.at("/Description/Hostname").asString(""),
                                node.at("/Status/Addr").asString(""),
                                service.at("/Spec/UpdateConfig/Order")
                                        .asString("")
                                        .equals("start-first"),
                                task.at("/Spec/ContainerSpec/Mounts")
                                        .valueStream()
                                        .map(mount -> mount.path("Source").asString(""))
                                        .filter(source -> !source.isEmpty())
                                        .toList()));
            }
        });
        return tasks;
    }

    private static Stream<ObjectNode> objects(SimulationHarness harness, String kind) {
        return harness.world().swarms().stream()
                .filter(swarm -> !swarm.over() && !harness.abandoned().includes(swarm))
                .flatMap(swarm -> swarm.objects(kind).stream());
    }
}
