package io.skep.cli.testrunner;

import io.skep.cli.components.Components;
import io.skep.cli.simulation.SimulatedConnections;
import io.skep.cli.simulation.SimulatedFleet;
import io.skep.cli.simulation.TransientFaults;
import io.skep.plans.backends.local.LocalStateStore;
import io.skep.plans.core.model.secret.CredentialStore;
import io.skep.plans.core.model.secret.ValueResolver;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.runtime.Redactor;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateStore;
import io.skep.plans.fake.FakePace;
import io.skep.plans.local.LocalDirectory;
import io.skep.plans.provider.MockProviders;
import io.skep.plans.provider.protocol.Providers;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/**
 * The simulated hosts, the mocked providers and the state that the runs of one test file share. A sandbox starts empty and is deleted when it
 * is closed.
 *
 * <p>Runs are deterministic: simulated time advances only during waits, and only one operation executes at a time.
 */
final class TestSandbox implements AutoCloseable {

    private final String testFileName;
    private final Path directory;
    private final FakePace clock = new FakePace();
    private final TransientFaults faults = new TransientFaults(clock);
    private final SimulatedFleet fleet;
    private final Components components;
    private final StateStore stateStore;
    private final Providers providers;
    private volatile Function<Address, Entries> overrides = _ -> Entries.NONE;

    /**
     * Creates an empty sandbox in a temporary directory.
     *
     * @param testFileName the name of the test file; the same name always produces the same simulation
     * @param schemas the providers to mock
     */
    TestSandbox(String testFileName, Components realComponents, Providers schemas) {
        this.testFileName = testFileName;
        try {
            this.directory = Files.createTempDirectory("skep-test");
        } catch (IOException e) {
            throw new UncheckedIOException("cannot create a temporary directory for the simulation", e);
        }
        this.fleet = SimulatedFleet.inMemory(dataDirectory(), clock, faults);
        fleet.omitHardware();
        fleet.simulate(realComponents.resourceTypes());
        this.providers = new MockProviders(schemas, address -> overrides.apply(address));
        this.components = realComponents.simulateAllHosts(fleet).with(providers);
        this.stateStore = new LocalStateStore(dataDirectory(), components.types(), clock);
    }

    /** Returns components that create all hosts in this sandbox. */
    Components components() {
        return components;
    }

    /**
     * Returns the temporary directory in which files such as image archives are resolved, instead of the topology
     * directory.
     */
    Path directory() {
        return directory;
    }

    private Path dataDirectory() {
        return directory.resolve(".skep");
    }

    OperationContext operationContext(ValueResolver resolver) {
        UUID lineage = UUID.nameUUIDFromBytes(testFileName.getBytes(StandardCharsets.UTF_8));
        return new OperationContext(
                directory,
                dataDirectory(),
                components.types(),
                components.rules(),
                stateStore,
                new SimulatedConnections(fleet),
                CredentialStore.NONE,
                _ -> Optional.empty(),
                resolver,
                _ -> {},
                clock,
                lineage::toString,
                1,
                Duration.ZERO,
                new Redactor(),
                providers);
    }

    /** Sets the values that mocked providers return from now on. */
    void override(Function<Address, Entries> values) {
        overrides = values;
    }

    /** Returns the current state. */
    Optional<State> state() {
        return stateStore.load();
    }

    /** Returns the names of the existing hosts, in creation order. */
    List<String> hostNames() {
        return fleet.names();
    }

    /** Returns the name of a host, given either its name or its address without the kind, such as {@code worker[0]}. */
    Optional<String> resolveHostName(String host) {
        if (fleet.has(host)) {
            return Optional.of(host);
        }
        return fleet.nameOf(host.startsWith("module.") ? host : "host." + host);
    }

    SimulatedFleet fleet() {
        return fleet;
    }

    void advanceClock(Duration duration) throws InterruptedException {
        clock.pause(duration);
    }

    /** Injects faults at the given rates until {@link #clearFaults} is called. */
    void injectFaults(String rates) {
        faults.begin(rates, fleet);
    }

    /** Stops injecting faults, makes every host reachable again, clears full disks and removes clock skew. */
    void clearFaults() {
        faults.end();
        fleet.repair();
    }

    @Override
    public void close() {
        fleet.close();
        try {
            LocalDirectory.deleteRecursively(directory);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot remove directory " + directory, e);
        }
    }
}
