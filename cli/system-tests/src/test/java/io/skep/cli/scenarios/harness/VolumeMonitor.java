package io.skep.cli.scenarios.harness;

import io.skep.cli.impact.PlanImpact;
import io.skep.cli.simulated.SimulatedWorld;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.effect.LossKind;
import io.skep.plans.resource.Address;
import io.skep.swarm.fake.FakeSwarm;
import io.skep.swarm.volume.copy.SimulatedVolumes;
import io.skep.swarm.warning.VolumeWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/**
 * Writes to the declared volumes on behalf of their running tasks, and follows those writes through the hosts' files. It reads
 * none of skep's records: no state, marker or label.
 */
public final class VolumeMonitor {

    /** The summary of the error that refuses a plan until the user consents to an empty volume. */
    public static final String LOST = "Volume is lost";

    private static final String ELSEWHERE = "Volume has data on another host";

    private static final int MAX_OLD_COPIES = 50;

    private final SimulatedWorld world;
    private final SortedMap<String, Volume> volumes = new TreeMap<>();
    private final List<AbandonedCopy> stranded = new ArrayList<>();
    private Optional<String> violation = Optional.empty();
    private int writes;

    /** What is known about one volume. */
    private static final class Volume {
        /** The whole content after the last write. Writes only append. */
        String acknowledged = "";

        /** The hosts that had a volume of this name at the last check. */
        List<String> hosts = List.of();

        /** Whether a host has vanished with a copy, however old. */
        boolean struck;

        /** Whether a host has vanished with the only complete copy. */
        boolean lost;

        boolean givenUp;

        /** Whether a plan has warned that the volume goes back to an earlier copy. */
        boolean warned;

        /** The host of the last write. */
        String lastHost = "";

        int lastMachine;

        /** The content at the last backup, if there was one. */
        Optional<String> backedUp = Optional.empty();

        /** Whether the user has declared the host of the last write lost. */
        boolean abandoned;

        /** Whether the user has asked to give the volume earlier data, and that has not happened yet. */
        boolean restoring;

        /** Whether a restore has set the data aside, and no task has written since. */
        boolean awaitsRestored;
    }

    public VolumeMonitor(SimulatedWorld world) {
        this.world = world;
    }

    /** Returns the first violation. */
    public Optional<String> violation() {
        return violation;
    }

    /** Returns whether a topology has declared this volume. */
    public boolean follows(String name) {
        return volumes.containsKey(name);
    }

    /** Returns the volumes that a topology has declared, and of which some host has data. */
    public synchronized List<String> withData() {
        return volumes.keySet().stream()
                .filter(name ->
                        world.names().stream().anyMatch(host -> read(host, name).isPresent()))
                .toList();
    }

    /** Returns whether a plan has listed this volume as a permanent loss, and no later one has wanted it. */
    public boolean isGivenUp(String name) {
        return Optional.ofNullable(volumes.get(name))
                .filter(volume -> volume.givenUp)
                .isPresent();
    }

    /** Returns the host on which a task last wrote to each volume. */
    public synchronized Map<String, String> lastHosts() {
        Map<String, String> hosts = new TreeMap<>();
        volumes.forEach((name, volume) -> hosts.put(name, volume.lastHost));
        return hosts;
    }

    /** Returns what lost hosts had of the volumes that were brought up elsewhere. */
    public synchronized List<AbandonedCopy> stranded() {
        return List.copyOf(stranded);
    }

    /** Runs a host's backup timers. Only a backup of the copy that is in use may be restored later. */
    synchronized void runBackupTimers(String host, boolean isSilent) {
        volumes.forEach((name, volume) -> {
            if (host.equals(volume.lastHost)) {
                if (!isSilent && world.runBackupTimer(host, name).isPresent()) {
                    volume.backedUp = read(host, name);
                }
            } else if (stranded.stream().anyMatch(copy -> copy.host().equals(host) && copy.hasMachine(world))) {
                var _ = world.runBackupTimer(host, name);
            }
        });
    }

    /** Notes the user's consent to go on without the writes that only these hosts have. */
    public synchronized void declaredLost(List<Address> hosts) {
        volumes.values().stream()
                .filter(volume -> hosts.stream().anyMatch(host -> host.label().equals(volume.lastHost)))
                .forEach(volume -> {
                    volume.abandoned = true;
                    volume.struck = true;
                });
    }

    /** Signals the start of a process. Tasks write at once, so a volume that is newly declared may already hold data. */
    public void startProcess(Optional<TopologyShape> shape) {
        shape.ifPresent(desired -> desired.volumes().keySet().forEach(name -> volumes.putIfAbsent(name, new Volume())));
        check("the start of a run");
    }

    /** Signals the start of a command line. A restore in place is the user's consent to go back to earlier data. */
    public synchronized void startCommand(List<String> words) {
        boolean restoresInPlace =
                words.contains("restore") && words.stream().noneMatch(word -> word.startsWith("-to="));
        volumes.forEach((name, volume) -> volume.restoring |= restoresInPlace && words.contains(name));
        check("the start of a command");
    }

    /** Notes what the user has been told before an apply. */
    public void planned(Optional<Plan> plan, List<String> diagnostics) {
        volumes.forEach((name, volume) -> {
            String address = "volume." + name;
            volume.givenUp &= plan.filter(next -> next.desired().containsKey(Address.parse(address)))
                    .isEmpty();
            volume.givenUp |= plan.stream()
                    .flatMap(accepted -> PlanImpact.of(accepted).losses().stream())
                    .anyMatch(loss -> loss.kind() == LossKind.VOLUME
                            && loss.address().toString().equals(address));
            if (volume.givenUp && volume.lost) {
                forget(volume);
            }
            volume.warned |= plan.stream()
                    .flatMap(next -> next.warnings().stream())
                    .anyMatch(warning -> VolumeWarnings.COPY_OUTDATED.matches(warning)
                            && warning.detail().contains(address));
            if (volume.givenUp && reports(diagnostics, ELSEWHERE, address)) {
                // As the plan advises, the user removes what an interrupted removal has left.
                volume.hosts.forEach(host -> world.deleteDirectory(host, "/var/lib/docker/volumes/" + name));
                forget(volume);
            }
            if (reports(diagnostics, LOST, address) && !volume.struck) {
                violated("the plan says that " + name + " is lost, but no host has vanished with it");
            }
        });
    }

    private static boolean reports(List<String> diagnostics, String summary, String address) {
        return diagnostics.stream().anyMatch(text -> text.startsWith(summary) && text.contains(address));
    }

    /** Notes what a fault has taken since the last check, for which skep is not to blame. */
    public synchronized void afterFault() {
        volumes.forEach((name, volume) -> {
            if (!world.names().containsAll(volume.hosts)) {
                volume.struck = true;
                volume.lost |= !hasCompleteCopy(name, volume);
            }
        });
    }

    /** Checks each volume, and then lets each running task write. */
    public synchronized void check(String moment) {
        if (volumes.isEmpty()) {
            return;
        }
        List<Map.Entry<String, String>> mounts = runningMounts();
        volumes.forEach((name, volume) -> {
            volume.lost |= volume.abandoned && Disturbances.machineOf(world, volume.lastHost) != volume.lastMachine;
            if (volume.restoring && !hasCompleteCopy(name, volume) && hasOldCopy(name, volume)) {
                // The restore has kept the present data. The next write shows what it has put in its place.
                volume.acknowledged = "";
                volume.awaitsRestored = true;
            }
            if (!volume.lost && !hasCompleteCopy(name, volume)) {
                if (!volume.givenUp) {
                    violated("no host has every write to " + name + " after " + moment);
                } else if (world.names().containsAll(volume.hosts) && !hasOldCopy(name, volume)) {
                    violated(name + " was removed from a host that stays, and no old copy has every write after "
                            + moment);
                }
                forget(volume);
            }
            mounts.stream()
                    .filter(mount -> mount.getKey().equals(name))
                    .forEach(mount -> write(name, volume, mount.getValue(), moment));
            volume.hosts = world.names().stream()
                    .filter(host -> read(host, name).isPresent())
                    .toList();
        });
    }

    private void write(String name, Volume volume, String host, String moment) {
        String content = read(host, name).orElse("");
        if (volume.awaitsRestored || (volume.restoring && !content.startsWith(volume.acknowledged))) {
            goBack(name, volume, content, moment);
        }
        boolean earlierCopy =
                volume.lost && volume.warned && !content.isEmpty() && volume.acknowledged.startsWith(content);
        boolean restored = volume.abandoned && volume.backedUp.equals(Optional.of(content));
        if (volume.abandoned && !volume.lost && !content.startsWith(volume.acknowledged)) {
            stranded.add(AbandonedCopy.leaveOn(world, volume.lastHost, name, ++writes));
        }
        if (!content.startsWith(volume.acknowledged) && !earlierCopy && !restored && !volume.givenUp) {
            violated("a task on " + host + " runs on " + (content.isEmpty() ? "an empty" : "a partial") + " copy of "
                    + name + " after " + moment);
        }
        forget(volume);
        volume.lastHost = host;
        volume.lastMachine = Disturbances.machineOf(world, host);
        volume.acknowledged = content + ++writes + "\n";
        world.write(host, SimulatedVolumes.dataFile(name), volume.acknowledged);
    }

    /** Accepts the earlier data that a restore has given a task, perhaps on another host. */
    private void goBack(String name, Volume volume, String content, String moment) {
        if (content.isEmpty()) {
            violated("a restore left " + name + " empty after " + moment);
        }
        volume.restoring = false;
        volume.awaitsRestored = false;
        volume.acknowledged = content;
    }

    private static void forget(Volume volume) {
        volume.acknowledged = "";
        volume.lost = false;
        volume.warned = false;
        volume.abandoned = false;
    }

    private boolean hasCompleteCopy(String name, Volume volume) {
        return world.names().stream()
                .anyMatch(host -> read(host, name).orElse("").startsWith(volume.acknowledged));
    }

    /** Guarantee 23. A simulated host numbers its old copies. */
    private boolean hasOldCopy(String name, Volume volume) {
        return IntStream.rangeClosed(1, MAX_OLD_COPIES)
                .anyMatch(number -> hasCompleteCopy(name + ".old-" + number, volume));
    }

    private Optional<String> read(String host, String name) {
        return world.file(host, SimulatedVolumes.dataFile(name));
    }

    /** Returns the volume and the host of each mount of a running task. */
    public List<Map.Entry<String, String>> runningMounts() {
        List<Map.Entry<String, String>> mounts = new ArrayList<>();
        for (FakeSwarm swarm : world.swarms()) {
            swarm.reconcile();
            Set<String> ready = swarm.objects("nodes").stream()
                    .filter(node -> node.at("/Status/State").asString("").equals("ready"))
                    .map(node -> node.path("ID").asString())
                    .collect(Collectors.toSet());
            for (JsonNode task : swarm.objects("tasks")) {
                String node = task.path("NodeID").asString("");
                if (ready.contains(node)
                        && task.at("/Status/State").asString("").equals("running")) {
                    world.names().stream()
                            .filter(host -> world.engine(host).member().nodeId().equals(node))
                            .forEach(host -> task.at("/Spec/ContainerSpec/Mounts")
                                    .forEach(mount -> mounts.add(
                                            Map.entry(mount.path("Source").asString(""), host))));
                }
            }
        }
        return mounts;
    }

    private void violated(String detail) {
        violation = violation.or(() -> Optional.of(detail));
    }
}
