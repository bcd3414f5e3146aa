package io.skep.cli.rehearsal;

import io.skep.cli.components.Components;
import io.skep.cli.connection.HostConnections;
import io.skep.cli.simulation.SimulatedConnections;
import io.skep.cli.simulation.SimulatedFleet;
import io.skep.drivers.Driver;
import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.drivers.Tagged;
import io.skep.drivers.registry.Drivers;
import io.skep.plans.apply.Ownership;
import io.skep.plans.apply.Pace;
import io.skep.plans.backends.local.LocalStateStore;
import io.skep.plans.core.apply.TopologyValueResolver;
import io.skep.plans.core.format.Sha256;
import io.skep.plans.core.model.secret.CredentialStore;
import io.skep.plans.core.runtime.EventListener;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.runtime.Redactor;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.StateLockedException;
import io.skep.plans.fake.FakePace;
import io.skep.plans.local.LocalDirectory;
import io.skep.plans.local.LocalProcess;
import io.skep.plans.provider.ProviderBlocks;
import io.skep.plans.provider.protocol.Providers;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.simulated.Fate;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.image.ImageName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The hosts, the state and the files of a copy. Its name follows from the real topology's data directory, so a later
 * rehearsal finds whatever a killed one left behind. One rehearsal at a time holds it.
 */
public final class ClusterCopy implements AutoCloseable {
    /** A process loses its lock if it opens and closes the file again, so it must not try twice. */
    private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

    private final Path lockFile;
    private final FileChannel lock;
    private final Path directory;
    private final Ownership ownership;
    private final Deque<Runnable> closers = new ArrayDeque<>();

    private ClusterCopy(Path lockFile, FileChannel lock) {
        this.lockFile = lockFile;
        this.lock = lock;
        this.directory = lockFile.resolveSibling("copy");
        byte[] identity = directory.toString().getBytes(StandardCharsets.UTF_8);
        this.ownership = new Ownership(
                "rehearsal-" + Sha256.hex(identity).substring(0, 10),
                UUID.nameUUIDFromBytes(identity).toString());
    }

    /** Takes the copy of the topology with this data directory. Throws {@link StateLockedException} if it is in use. */
    public static ClusterCopy acquire(Path dataDirectory) {
        try {
            Path file = Files.createDirectories(dataDirectory.resolve("rehearsal"))
                    .toRealPath()
                    .resolve("lock");
            if (HELD.add(file)) {
                boolean locked = false;
                try {
                    FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    locked = channel.tryLock() != null;
                    if (locked) {
                        return new ClusterCopy(file, channel);
                    }
                    channel.close();
                } finally {
                    if (!locked) {
                        HELD.remove(file);
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot lock the rehearsal in " + dataDirectory, e);
        }
        throw new StateLockedException(
                "Another rehearsal of this topology is running. Wait until it ends, then run `skep rehearse` again.");
    }

    /** Returns whether a copy exists, or part of one. */
    public boolean exists() {
        return Files.exists(directory);
    }

    String name() {
        return ownership.topology();
    }

    Path directory() {
        return directory;
    }

    /**
     * Starts an empty copy, and returns the context for operations on it. The context has no access to the real state,
     * the environment, sensitive variables or registry credentials.
     *
     * @param standIn whether simulated hosts stand in for real ones, whose architecture and size they do not have
     */
    OperationContext create(
            OperationContext real, Components components, boolean simulated, boolean standIn, EventListener listener)
            throws RemoteException, InterruptedException {
        try {
            Files.createDirectories(dataDirectory());
            if (!simulated) {
                // Finds the hosts of an earlier copy whose directory was deleted, and fails early without an engine.
                removeLabHosts();
                Files.createFile(labMarker());
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot create " + directory, e);
        }
        Pace clock = simulated ? new FakePace() : real.clock();
        HostConnections hosts;
        if (simulated) {
            SimulatedFleet fleet = SimulatedFleet.inMemory(dataDirectory(), clock, Fate.NONE);
            if (standIn) {
                fleet.omitHardware();
            }
            closers.push(fleet::close);
            fleet.simulate(components.resourceTypes());
            hosts = new SimulatedConnections(fleet);
        } else {
            hosts = new IsolatedConnections();
            closers.push(hosts::close);
        }
        return new OperationContext(
                simulated ? directory : real.directory(),
                dataDirectory(),
                components.types(),
                components.rules(),
                new LocalStateStore(dataDirectory(), components.types(), clock),
                hosts,
                CredentialStore.NONE,
                _ -> Optional.empty(),
                new TopologyValueResolver(
                        real.directory(), Map.of(), new ProviderBlocks(real.providers()), List.of(), TreeMap::new),
                listener,
                clock,
                ownership::lineage,
                simulated ? 1 : real.parallelism(),
                Duration.ZERO,
                new Redactor(),
                Providers.NONE);
    }

    /** Removes the copy. It needs neither the copy's state nor a working swarm, so it also works after any failure. */
    public void remove() throws RemoteException, InterruptedException {
        while (!closers.isEmpty()) {
            closers.pop().run();
        }
        if (Files.exists(labMarker())) {
            removeLabHosts();
            removeBuiltImages();
        }
        try {
            LocalDirectory.deleteRecursively(directory);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot remove " + directory, e);
        }
    }

    private void removeLabHosts() throws RemoteException, InterruptedException {
        Driver lab = Drivers.named("lab");
        Site site = new Site(ownership, directory, dataDirectory(), Entries.NONE, _ -> {});
        for (Tagged host : lab.listHosts(site)) {
            lab.destroy(site, host.tag());
        }
        // Destroying a host that does not exist removes a network that has no hosts left.
        lab.destroy(site, new HostTag(ownership, Address.of(Kinds.HOST, "none"), "none"));
    }

    private void removeBuiltImages() throws RemoteException, InterruptedException {
        List<String> tags = docker(List.of("docker", "image", "ls", "--format", "{{.Repository}}:{{.Tag}}"))
                .lines()
                .filter(tag -> tag.startsWith(ImageName.BUILT_PREFIX + name() + "/"))
                .toList();
        if (!tags.isEmpty()) {
            docker(Stream.concat(Stream.of("docker", "image", "rm"), tags.stream())
                    .toList());
        }
    }

    private static String docker(List<String> command) throws RemoteException, InterruptedException {
        try {
            CommandResult result =
                    LocalProcess.quiet(command, Duration.ofMinutes(5)).run();
            return result.requireSuccess("`" + String.join(" ", command) + "` failed");
        } catch (IOException e) {
            throw new RemoteException("cannot run docker: " + e.getMessage(), false, e)
                    .advising(NextStep.manual(
                            "Install the Docker CLI on this machine, and check that `docker version` works."));
        }
    }

    private Path dataDirectory() {
        return directory.resolve(".skep");
    }

    private Path labMarker() {
        return directory.resolve("lab");
    }

    /** Releases the copy for the next rehearsal. */
    @Override
    public void close() {
        try {
            lock.close();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot release " + lockFile, e);
        } finally {
            HELD.remove(lockFile);
        }
    }
}
