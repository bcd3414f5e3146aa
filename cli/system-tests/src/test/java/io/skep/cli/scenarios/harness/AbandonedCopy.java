package io.skep.cli.scenarios.harness;

import io.skep.cli.simulated.SimulatedWorld;
import io.skep.swarm.volume.copy.SimulatedVolumes;

/** The data that a lost host had of a volume when a task first ran on another host's copy. No other copy has its last line. */
public record AbandonedCopy(String volume, String host, int machine, String data) {

    /** Lets the lost host take one more write, as it does if it was only cut off, and notes what it has then. */
    static AbandonedCopy leaveOn(SimulatedWorld world, String host, String volume, int write) {
        String file = SimulatedVolumes.dataFile(volume);
        String data = world.file(host, file).orElse("") + write + " on the lost host\n";
        world.write(host, file, data);
        return new AbandonedCopy(volume, host, Disturbances.machineOf(world, host), data);
    }

    /** Returns whether the machine still exists. The copy goes with it. */
    public boolean hasMachine(SimulatedWorld world) {
        return Disturbances.machineOf(world, host) == machine;
    }

    /** Returns whether the host has this data in a volume of any name. */
    public boolean isKept(SimulatedWorld world) {
        return world.paths(host, "/var/lib/docker/volumes/").stream()
                .anyMatch(path -> world.file(host, path).orElseThrow().startsWith(data));
    }
}
