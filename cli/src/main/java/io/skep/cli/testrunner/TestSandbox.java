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
 * The world that the runs of one test file act on, and the state they share: empty at first, gone when it is closed. Its
 * time passes only where somebody waits, and one act goes on at a time, so that the same runs always come to the same.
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

    /** @param name of the test file: the same name gives the same world */
    TestSandbox(String name, Components real) {
        this.name = name;
        try {
            this.folder = Files.createTempDirectory("skep-test");
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot make a folder for the simulated world", failed);
        }
        this.world = SimulatedFleet.inMemory(ownFolder(), pace, faults);
        this.rooms = real.simulating(world);
        this.store = new LocalStateStore(ownFolder(), rooms.types(), pace);
    }

    /** The rooms whose hosts are all in this world. */
    Components rooms() {
        return rooms;
    }

    /** Where a topology's own files would be: image archives. */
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

    /** What is recorded by now. */
    Optional<State> state() {
        return store.load();
    }

    /** The names of the hosts there are, in the order in which they were made. */
    List<String> hosts() {
        return world.names();
    }

    /** The name of a host that is given by its name or by its address without the kind: {@code worker[0]}. */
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

    /** Until {@link #mend}. */
    void cut(String host) {
        world.cut(hostNamed(host).orElseThrow(), VERY_LONG);
    }

    /** Until {@link #mend}. */
    void fillDisk(String host) {
        world.fillDisk(hostNamed(host).orElseThrow(), true);
    }

    void pass(Duration time) throws InterruptedException {
        pace.pause(time);
    }

    /** From now on faults strike, until {@link #mend}. */
    void strike(String rates) {
        faults.begin(rates, world);
    }

    /** All that is left of what happened is mended. */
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
            throw new UncheckedIOException("cannot remove the folder " + folder, failed);
        }
    }
}
