package io.skep.cli.testrunner;

import io.skep.cli.components.Components;
import io.skep.cli.simulation.SimulatedConnections;
import io.skep.cli.simulation.SimulatedFleet;
import io.skep.cli.simulation.TransientFaults;
import io.skep.plans.backends.local.LocalStateStore;
import io.skep.plans.core.model.CredentialStore;
import io.skep.plans.core.model.ValueResolver;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateStore;
import io.skep.plans.fake.FakePace;
import io.skep.plans.local.LocalDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The simulated hosts and the state that the runs of one test file share. A sandbox starts empty and is deleted when it
 * is closed.
 *
 * <p>Runs are deterministic: simulated time advances only during waits, and only one operation executes at a time.
 */
final class TestSandbox implements AutoCloseable {

    private static final Duration REBOOT = Duration.ofSeconds(30);
    private static final Duration VERY_LONG = Duration.ofDays(36_500);

    private final String name;
    private final Path folder;
    private final FakePace pace = new FakePace();
    private final TransientFaults faults = new TransientFaults(pace);
    private final SimulatedFleet world;
    private final Components rooms;
    private final StateStore store;

    /** @param name the name of the test file; the same name always produces the same simulation */
    TestSandbox(String name, Components real) {
        this.name = name;
        try {
            this.folder = Files.createTempDirectory("skep-test");
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot create a temporary directory for the simulation", failed);
        }
        this.world = SimulatedFleet.inMemory(ownFolder(), pace, faults);
        this.rooms = real.simulating(world);
        this.store = new LocalStateStore(ownFolder(), rooms.types(), pace);
    }

    /** Returns components that create all hosts in this sandbox. */
    Components rooms() {
        return rooms;
    }

    /** Returns the directory that replaces the topology directory for files such as image archives. */
    Path folder() {
        return folder;
    }

    private Path ownFolder() {
        return folder.resolve(".skep");
    }

    OperationContext setting(ValueResolver resolving) {
        UUID lineage = UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
        return new OperationContext(
                folder,
                ownFolder(),
                rooms.types(),
                rooms.rules(),
                store,
                new SimulatedConnections(world),
                CredentialStore.NONE,
                _ -> Optional.empty(),
                resolving,
                _ -> {},
                pace,
                lineage::toString,
                1,
                Duration.ZERO);
    }

    /** Returns the current state. */
    Optional<State> state() {
        return store.load();
    }

    /** Returns the names of the existing hosts, in creation order. */
    List<String> hosts() {
        return world.names();
    }

    /** Returns the name of a host, given either its name or its address without the kind, such as {@code worker[0]}. */
    Optional<String> hostNamed(String host) {
        if (world.has(host)) {
            return Optional.of(host);
        }
        return world.nameOf(host.startsWith("module.") ? host : "host." + host);
    }

    void vanish(String host) throws InterruptedException {
        world.vanish(hostNamed(host).orElseThrow());
    }

    void reboot(String host) {
        world.reboot(hostNamed(host).orElseThrow(), REBOOT);
    }

    /** Makes a host unreachable until {@link #mend} is called. */
    void cut(String host) {
        world.cut(hostNamed(host).orElseThrow(), VERY_LONG);
    }

    /** Fills a host's disk until {@link #mend} is called. */
    void fillDisk(String host) {
        world.fillDisk(hostNamed(host).orElseThrow(), true);
    }

    void pass(Duration time) throws InterruptedException {
        pace.pause(time);
    }

    /** Injects faults at the given rates until {@link #mend} is called. */
    void strike(String rates) {
        faults.begin(rates, world);
    }

    /** Stops fault injection and undoes the remaining effects of injected events. */
    void mend() {
        faults.end();
        world.mend();
    }

    @Override
    public void close() {
        world.close();
        try {
            LocalDirectory.remove(folder);
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot remove directory " + folder, failed);
        }
    }
}
