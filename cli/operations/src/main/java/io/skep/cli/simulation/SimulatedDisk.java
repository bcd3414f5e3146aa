package io.skep.cli.simulation;

import io.skep.swarm.volume.copy.SimulatedVolumes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** The files of a simulated host, as its volumes see them. Every write is persisted, because it may come from another host. */
record SimulatedDisk(SimulatedFleet fleet, SimulatedHost host) implements SimulatedVolumes.Disk {

    @Override
    public Optional<String> read(String path) {
        return host.computer().readFile(path).map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    }

    @Override
    public void write(String path, Optional<String> content) {
        content.ifPresentOrElse(
                text -> host.computer().writeFile(path, text.getBytes(StandardCharsets.UTF_8)),
                () -> host.computer().deleteFile(path));
        fleet.persist(host);
    }

    @Override
    public List<String> pathsStartingWith(String prefix) {
        return host.computer().pathsStartingWith(prefix);
    }

    @Override
    public boolean isFull() {
        return host.isDiskFull();
    }
}
