package io.skep.drivers.simulated;

import io.skep.drivers.HostTag;
import io.skep.drivers.PowerControl.Power;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.simulated.Fate;
import io.skep.plans.simulated.SimulationStore;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The machines of one simulation. Like machines in a real cloud, they persist between runs. A simulation is registered
 * for a topology's data directory with {@link #open}, and the driver looks it up by that directory. Thread-safe.
 */
public final class SimulatedMachines {

    private static final String PREFIX = "machine/";
    private static final Map<Path, Deque<Supplier<SimulatedMachines>>> OPEN_SIMULATIONS = new ConcurrentHashMap<>();

    private final SortedMap<String, SimulatedMachine> byName = new TreeMap<>();
    private final Map<Integer, SimulatedMachine> byNumber = new HashMap<>();
    private final SimulationStore store;
    private final Supplier<Instant> clock;
    private final Fate faultInjector;
    private final Consumer<SimulatedMachine> onDestroyed;
    private volatile Consumer<SimulatedMachine> powerListener = _ -> {};
    private int lastNumber;

    /**
     * Restores the machines from the simulation store.
     *
     * @param stored the stored entries by key; entries of other modules are ignored
     * @param clock the simulation's clock
     * @param onDestroyed called for each machine that is destroyed
     */
    public SimulatedMachines(
            SortedMap<String, String> stored,
            SimulationStore store,
            Supplier<Instant> clock,
            Fate faultInjector,
            Consumer<SimulatedMachine> onDestroyed) {
        this.store = store;
        this.clock = clock;
        this.faultInjector = faultInjector;
        this.onDestroyed = onDestroyed;
        stored.tailMap(PREFIX).forEach((key, text) -> {
            if (key.startsWith(PREFIX)) {
                SimulatedMachine machine = SimulatedMachine.parse(text);
                put(machine);
                lastNumber = Math.max(lastNumber, machine.number());
            }
        });
    }

    /**
     * Makes a simulation's machines available to drivers that use this data directory, until it is closed. The supplier
     * is called on every use.
     */
    public static void open(Path dataDirectory, Supplier<SimulatedMachines> simulation) {
        OPEN_SIMULATIONS
                .computeIfAbsent(dataDirectory, _ -> new ConcurrentLinkedDeque<>())
                .push(simulation);
    }

    /** Closes a directory's simulation. Any simulation that was open for it before becomes current again. */
    public static void close(Path dataDirectory, Supplier<SimulatedMachines> simulation) {
        OPEN_SIMULATIONS.computeIfPresent(dataDirectory, (_, simulations) -> {
            simulations.remove(simulation);
            return simulations.isEmpty() ? null : simulations;
        });
    }

    /**
     * Returns the simulation that is open for a directory or one of its ancestors. Returns empty if the topology has
     * only real hosts.
     */
    static Optional<SimulatedMachines> findOpen(Path dataDirectory) {
        for (Path directory = dataDirectory; directory != null; directory = directory.getParent()) {
            Deque<Supplier<SimulatedMachines>> simulations = OPEN_SIMULATIONS.get(directory);
            Supplier<SimulatedMachines> simulation = simulations == null ? null : simulations.peek();
            if (simulation != null) {
                return Optional.of(simulation.get());
            }
        }
        return Optional.empty();
    }

    static SimulatedMachines requireOpen(Path dataDirectory) throws RemoteException {
        return findOpen(dataDirectory)
                .orElseThrow(() -> new RemoteException("no simulation is open for " + dataDirectory, false));
    }

    /** Sets what is called after a machine may have been powered off or on. It is called without this object's lock. */
    public void onPowerChange(Consumer<SimulatedMachine> listener) {
        powerListener = listener;
    }

    /** Returns all machines, sorted by name. */
    public synchronized Collection<SimulatedMachine> all() {
        return List.copyOf(byName.values());
    }

    synchronized Optional<SimulatedMachine> existing(HostTag tag) {
        return Optional.ofNullable(byName.get(nameFor(tag)));
    }

    /** Replaces the SSH keys that may log in to a machine. */
    public synchronized void authorize(int number, List<String> keys) {
        SimulatedMachine machine = findByNumber(number).orElseThrow();
        save(new SimulatedMachine(
                number,
                machine.tag(),
                machine.image(),
                machine.faults(),
                machine.bootedAt(),
                String.join(",", keys),
                machine.moves()));
    }

    /** Returns the machine with the given number, which determines its IP address. */
    public synchronized Optional<SimulatedMachine> findByNumber(int number) {
        return Optional.ofNullable(byNumber.get(number));
    }

    /** Returns the machine that has the tag's name, regardless of its owner. */
    public Optional<SimulatedMachine> findByName(HostTag tag) throws RemoteException, InterruptedException {
        faultInjector.before(tag.name(), "find");
        synchronized (this) {
            return Optional.ofNullable(byName.get(nameFor(tag)));
        }
    }

    /**
     * Creates a machine for any owner. If one with that name exists, updates its faults and key instead, and starts it
     * if it is off.
     */
    public SimulatedMachine create(HostTag tag, String image, String faults, Duration bootTime, String authorizedKey)
            throws RemoteException, InterruptedException {
        faultInjector.before(tag.name(), "create");
        SimulatedMachine machine = createOrUpdate(tag, image, faults, bootTime, authorizedKey);
        powerListener.accept(machine);
        faultInjector.after(tag.name(), "create");
        return machine;
    }

    private synchronized SimulatedMachine createOrUpdate(
            HostTag tag, String image, String faults, Duration bootTime, String authorizedKey) {
        SimulatedMachine existing = byName.get(nameFor(tag));
        Instant bootedAt = existing == null || existing.isOff() ? clock.get().plus(bootTime) : existing.bootedAt();
        SimulatedMachine machine = existing == null
                ? new SimulatedMachine(++lastNumber, tag, image, faults, bootedAt, authorizedKey, 0)
                : new SimulatedMachine(
                        existing.number(),
                        existing.tag(),
                        existing.image(),
                        faults,
                        bootedAt,
                        authorizedKey,
                        existing.moves());
        if (!machine.equals(existing)) {
            save(machine);
        }
        return machine;
    }

    /** Gives a machine another address, as an external event, and returns that address. */
    public synchronized String move(SimulatedMachine machine) {
        SimulatedMachine moved = new SimulatedMachine(
                machine.number(),
                machine.tag(),
                machine.image(),
                machine.faults(),
                machine.bootedAt(),
                machine.authorizedKey(),
                machine.moves() + 1);
        save(moved);
        return moved.address();
    }

    private void save(SimulatedMachine machine) {
        put(machine);
        store.put(PREFIX + nameFor(machine.tag()), machine::serialize);
    }

    /** Powers the named machine off or on. A machine that is off does not respond. */
    public void setPower(HostTag tag, Power desired) throws RemoteException, InterruptedException {
        String operation = desired == Power.ON ? "start" : "stop";
        faultInjector.before(tag.name(), operation);
        applyPower(tag, desired).ifPresent(powerListener);
        faultInjector.after(tag.name(), operation);
    }

    private synchronized Optional<SimulatedMachine> applyPower(HostTag tag, Power desired) {
        SimulatedMachine existing = byName.get(nameFor(tag));
        if (existing != null && existing.isOff() == (desired == Power.ON)) {
            Instant bootedAt = desired == Power.ON ? clock.get() : SimulatedMachine.NEVER;
            save(new SimulatedMachine(
                    existing.number(),
                    existing.tag(),
                    existing.image(),
                    existing.faults(),
                    bootedAt,
                    existing.authorizedKey(),
                    existing.moves()));
        }
        return Optional.ofNullable(byName.get(nameFor(tag)));
    }

    /** Destroys the named machine through the simulated API, where faults can be injected. */
    public void remove(HostTag tag) throws RemoteException, InterruptedException {
        faultInjector.before(tag.name(), "destroy");
        removeWithoutFaults(tag);
        faultInjector.after(tag.name(), "destroy");
    }

    /** Destroys the named machine as an external event, so no fault is injected. */
    public void removeWithoutFaults(HostTag tag) {
        delete(tag).ifPresent(onDestroyed);
    }

    private synchronized Optional<SimulatedMachine> delete(HostTag tag) {
        Optional<SimulatedMachine> machine = Optional.ofNullable(byName.remove(nameFor(tag)));
        machine.ifPresent(deleted -> {
            byNumber.remove(deleted.number());
            store.remove(PREFIX + nameFor(tag));
        });
        return machine;
    }

    private void put(SimulatedMachine machine) {
        byName.put(nameFor(machine.tag()), machine);
        byNumber.put(machine.number(), machine);
    }

    private static String nameFor(HostTag tag) {
        return tag.owner().topology() + "-" + tag.name();
    }
}
