package io.skep.cli.scenarios.harness;

import io.skep.cli.scenarios.invariants.PortsStayClosed;
import io.skep.cli.simulated.SimulatedWorld;
import io.skep.drivers.simulated.SimulatedMachine;
import io.skep.plans.apply.Pace;
import io.skep.provision.firewall.owner.OwnersFirewall;
import io.skep.swarm.fake.FakeSwarm;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Does to simulated hosts what a scenario's external events say, and remembers the outages that last across applies. No
 * event takes the managers' quorum.
 */
public final class Disturbances {

    /** The verbs of an outage. Unlike a fault, it is an ordinary state, which excuses no failure. */
    private static final Set<String> OUTAGE_VERBS = Set.of("down", "isolate", "return", "timers");

    /** The verbs that leave an engine without an answer. The next apply must restart it, so they excuse no failure either. */
    private static final Set<String> ENGINE_VERBS = Set.of("freeze", "halt");

    private final SimulatedWorld world;
    private final VolumeMonitor volumes;
    private final Pace clock;

    /** Machines are kept by number, because a replacement gets the name of the one that it replaces. */
    private final Set<Integer> silentMachines = new HashSet<>();

    private final Set<Integer> returnedMachines = new HashSet<>();
    private boolean hadOutage;

    public Disturbances(SimulatedWorld world, VolumeMonitor volumes, Pace clock) {
        this.clock = clock;
        this.world = world;
        this.volumes = volumes;
    }

    /** Returns whether an event may make a later apply fail. */
    public static boolean isFault(String verb) {
        return !OUTAGE_VERBS.contains(verb)
                && !ENGINE_VERBS.contains(verb)
                && !verb.equals("leader")
                && !verb.equals("wall")
                && !verb.equals("repair");
    }

    public static boolean killsEngine(String verb) {
        return ENGINE_VERBS.contains(verb);
    }

    public void perform(String verb, String host) throws InterruptedException {
        switch (verb) {
            case "leader" -> world.swarms().forEach(FakeSwarm::changeLeader);
            case "timers" -> {
                clock.pause(Duration.ofHours(1));
                volumes.runBackupTimers(host, silentHosts().contains(host));
            }
            case "wall" -> {
                if (world.has(host)) {
                    world.write(host, OwnersFirewall.SIMULATED, PortsStayClosed.ONLY_SSH);
                }
            }
            case "return" -> bringBack(host);
            case "repair" -> {
                silentHosts().forEach(this::bringBack);
                world.repair();
            }
            default -> strike(verb, host);
        }
    }

    /** Returns the hosts that are down or cut off until they return. */
    public Set<String> silentHosts() {
        return namesOf(silentMachines);
    }

    /** Returns the hosts that have been down or cut off, and answer again. */
    public Set<String> returnedHosts() {
        return namesOf(returnedMachines);
    }

    public boolean hadOutage() {
        return hadOutage;
    }

    private void strike(String verb, String host) {
        if (!world.canLose(host)) {
            return;
        }
        switch (verb) {
            case "vanish" -> world.vanish(host);
            case "reboot" -> world.reboot(host, Duration.ofMinutes(1));
            case "cut" -> world.cut(host, Duration.ofMinutes(1));
            // The tasks of such an engine go on.
            case "crash", "freeze" -> world.stopEngine(host);
            case "halt" -> {
                world.engine(host).stopTasks();
                world.stopEngine(host);
            }
            case "flush" -> world.flushFirewall(host);
            case "disk" -> world.fillDisk(host, true);
            case "down" -> world.takeDown(host);
            case "isolate" -> world.cutOff(host);
            default -> throw new IllegalArgumentException("unknown operation: " + verb);
        }
        if (OUTAGE_VERBS.contains(verb)) {
            hadOutage = true;
            silentMachines.add(machineOf(world, host));
            returnedMachines.remove(machineOf(world, host));
        }
        volumes.afterFault();
    }

    private void bringBack(String host) {
        if (silentHosts().contains(host)) {
            world.bringBack(host);
            silentMachines.remove(machineOf(world, host));
            returnedMachines.add(machineOf(world, host));
        }
    }

    /** Returns the number of a host's machine, or 0 if it has none. */
    static int machineOf(SimulatedWorld world, String host) {
        return world.machines().all().stream()
                .filter(machine -> machine.tag().name().equals(host))
                .mapToInt(SimulatedMachine::number)
                .findFirst()
                .orElse(0);
    }

    private Set<String> namesOf(Set<Integer> machines) {
        return machines.stream()
                .flatMap(number -> world.machines().findByNumber(number).stream())
                .map(machine -> machine.tag().name())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
