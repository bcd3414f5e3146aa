package io.skep.cli.simulation;

import io.skep.drivers.simulated.SimulatedMachine;
import io.skep.drivers.simulated.SimulatedMachines;
import io.skep.plans.apply.Hosts;
import io.skep.plans.apply.Pace;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.simulated.Fate;
import io.skep.plans.simulated.SimulationStore;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.doctor.SimulatedInspection;
import io.skep.provision.simulated.SimulatedComputer;
import io.skep.swarm.fake.FakeEngine;
import io.skep.swarm.fake.FakeSwarm;
import io.skep.swarm.fake.FakeSwarms;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * An in-memory fleet of hosts, engines and swarms. Topologies with {@code driver "simulated"} are planned and applied
 * against it by the same code as real ones.
 *
 * <p>A fleet belongs to one topology's data directory and, like real infrastructure, outlives the runs that use it. Its
 * creator can also inject failures: hosts disappear, reboot or run out of disk space, and managers lose their leader.
 *
 * <p>Operations take no time, except for waits on the given {@link Pace}. Thread-safe.
 */
public class SimulatedFleet implements Hosts, AutoCloseable {

    private static final String COMPUTER = "computer/";
    private static final String TURN = "turn";
    private static final Duration BOOT = Duration.ofSeconds(60);
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final Path ownFolder;
    private final SimulationStore keeper;
    private final Pace pace;
    private final Fate fate;
    private final FakeSwarms swarms;
    private final SimulatedMachines machines;
    private final Supplier<SimulatedMachines> opened = this::machines;
    private final SortedMap<Integer, SimulatedHost> hosts = new TreeMap<>();
    private final Map<Integer, SimulatedHost> away = new ConcurrentHashMap<>();
    private final Set<String> blocked = ConcurrentHashMap.newKeySet();
    private final Map<Integer, HostFaults> faults = new ConcurrentHashMap<>();
    private final int turn;

    private SimulatedFleet(Path ownFolder, SortedMap<String, String> kept, SimulationStore keeper, Pace pace, Fate fate) {
        this.ownFolder = ownFolder;
        this.keeper = keeper;
        this.pace = pace;
        this.fate = fate;
        this.turn = Integer.parseInt(kept.getOrDefault(TURN, "0")) + 1;
        this.swarms = new FakeSwarms(kept, keeper);
        this.machines = new SimulatedMachines(kept, keeper, pace::now, fate, this::gone);
        for (SimulatedMachine machine : machines.all()) {
            Optional.ofNullable(kept.get(COMPUTER + machine.number())).ifPresent(text -> {
                SimulatedHost host = host(machine);
                host.computer().read(text);
                host.heard();
            });
        }
    }

    /**
     * Creates an empty fleet that exists only in memory.
     *
     * @param ownFolder the {@code .skep} directory of the topology that will use the fleet
     * @param pace the fleet's clock
     * @param fate decides which operations fail
     */
    public static SimulatedFleet inMemory(Path ownFolder, Pace pace, Fate fate) {
        SimulatedFleet fleet = new SimulatedFleet(ownFolder, pace, fate);
        fleet.open();
        return fleet;
    }

    /** Creates an empty fleet in memory, which the driver finds once it is {@linkplain #open opened}. */
    protected SimulatedFleet(Path ownFolder, Pace pace, Fate fate) {
        this(ownFolder, new TreeMap<>(), SimulationStore.NONE, pace, fate);
    }

    /** Registers this fleet with the simulated driver until it is closed. */
    protected final void open() {
        SimulatedMachines.open(ownFolder, opened);
    }

    /**
     * Loads the fleet that is stored in a file. Every change is written to the file before any client can observe it.
     */
    static SimulatedFleet kept(Path ownFolder, SimulationFile file, Pace pace) {
        return new SimulatedFleet(ownFolder, file.pieces(), file, pace, Fate.KIND);
    }

    /** Returns the machines, for use by the simulated driver. */
    public SimulatedMachines machines() {
        return machines;
    }

    /** Returns the names of the existing hosts, in creation order. */
    public List<String> names() {
        return machines.all().stream()
                .sorted(Comparator.comparingInt(SimulatedMachine::number))
                .map(machine -> machine.tag().name())
                .toList();
    }

    /** Returns the name of the host that was created for a resource address. */
    public Optional<String> nameOf(String address) {
        return machines.all().stream()
                .filter(machine -> machine.tag().address().toString().equals(address))
                .map(machine -> machine.tag().name())
                .findFirst();
    }

    /** Returns a host's engine, including its view of the swarm, for inspection. */
    public FakeEngine engine(String name) {
        return host(machine(name)).engine();
    }

    /** Returns whether an engine is running on a host. */
    public boolean engineRuns(String name) {
        return host(machine(name)).computer().engineRuns();
    }

    /** Returns every swarm that was ever created, for inspection and for changes outside skep. */
    public Collection<FakeSwarm> swarms() {
        return swarms.all().values();
    }

    /** Returns the contents of a file on a host as text. */
    public Optional<String> file(String name, String path) {
        return host(machine(name)).computer().file(path).map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    }

    /** Writes a file on a host, as a change made outside skep. */
    public void write(String name, String path, String text) {
        host(machine(name)).computer().write(path, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Destroys a host, as a change made outside skep. */
    public void vanish(String name) {
        machines.lose(machine(name).tag());
    }

    /** Makes a host unreachable for the given duration, after which the host and its engine have restarted. */
    public void reboot(String name, Duration length) {
        leave(name, length, true);
    }

    /** Makes a host unreachable for the given duration. Its processes keep running. */
    public void cut(String name, Duration length) {
        leave(name, length, false);
    }

    private synchronized void leave(String name, Duration length, boolean reboots) {
        SimulatedHost host = host(machine(name));
        host.leave(pace.now().plus(length), reboots);
        away.put(host.machine().number(), host);
    }

    /** Makes every host reachable again, frees all disks and corrects all clocks. */
    public synchronized void mend() {
        hosts.values().forEach(host -> {
            host.fillDisk(false);
            host.engine().skew(Duration.ZERO);
            host.leave(Instant.MIN, false);
            host.there(pace.now());
        });
        away.clear();
    }

    /** Sets whether a host's disk is full. */
    public void fillDisk(String name, boolean full) {
        host(machine(name)).fillDisk(full);
    }

    /** Removes Docker's firewall rules from a host, as reloading a firewall does. They return when its engine restarts. */
    public synchronized void flushFirewall(String name) {
        host(machine(name)).flushFirewall();
    }

    /** Returns whether a host has lost Docker's firewall rules. */
    public synchronized boolean firewallFlushed(String name) {
        return host(machine(name)).firewallFlushed();
    }

    /** Stops a host's engine, as a change made outside skep. */
    public synchronized void stopEngine(String name) {
        SimulatedHost host = host(machine(name));
        host.computer().stopEngine();
        host.heard();
    }

    /** Sets how far a host's clock is ahead of the fleet's. A negative value sets it behind. */
    public void skew(String name, Duration skew) {
        engine(name).skew(skew);
    }

    /** Returns the time on a host's clock. */
    Instant clock(SimulatedHost host) {
        return pace.now().plus(host.engine().skew());
    }

    /** Makes a host drop all port probes from other hosts. */
    public void block(String name) {
        blocked.add(machine(name).address());
    }

    /** Adjusts a command's result so that probes sent to blocked hosts fail. */
    CommandResult passed(CommandResult answer) {
        return blocked.isEmpty() ? answer : SimulatedInspection.blocked(answer, blocked);
    }

    /** Returns whether a host with this name exists. */
    public boolean has(String name) {
        return names().contains(name);
    }

    /** Returns whether the host exists and can go down without its swarm losing quorum. */
    public boolean spares(String name) {
        if (!has(name)) {
            return false;
        }
        FakeEngine engine = engine(name);
        FakeSwarm swarm = engine.swarm();
        return swarm == null || swarm.spares(engine.member().nodeId());
    }

    /**
     * Simulates another client that updates every node, network and service of every swarm without changing their
     * specs.
     */
    public void touch() {
        for (FakeSwarm swarm : swarms()) {
            for (String kind : List.of("nodes", "networks", "services")) {
                swarm.objects(kind)
                        .forEach(object -> swarm.byHand(
                                kind,
                                object.path("ID").asString(object.path("Id").asString("")),
                                same -> {}));
            }
        }
    }

    /** Returns the machine with this name, regardless of which topology owns it. */
    private SimulatedMachine machine(String name) {
        return machines.all().stream()
                .filter(machine -> machine.tag().name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("simulated host " + name + " does not exist"));
    }

    private synchronized SimulatedHost host(SimulatedMachine machine) {
        return hosts.computeIfAbsent(machine.number(), _ -> {
            FakeEngine engine = new FakeEngine(machine.tag().name(), machine.address(), swarms);
            SimulatedComputer computer =
                    new SimulatedComputer(machine.image(), () -> engine.member().state());
            return new SimulatedHost(machine, computer, engine);
        });
    }

    private synchronized void gone(SimulatedMachine machine) {
        SimulatedHost host = hosts.remove(machine.number());
        away.remove(machine.number());
        keeper.drop(COMPUTER + machine.number());
        if (host != null) {
            host.engine().silence();
            swarms.forget(host.engine());
        }
    }

    /** Returns the fault injector for a host: its own if it has faults configured, otherwise the fleet's. */
    Fate fate(int number) {
        Optional<SimulatedMachine> cursed =
                machines.numbered(number).filter(machine -> !machine.faults().isEmpty());
        if (cursed.isPresent() && faults.isEmpty()) {
            // Store the run number so that the next process gets a different sequence of faults.
            keeper.keep(TURN, () -> Integer.toString(turn));
        }
        return cursed.isEmpty()
                ? fate
                : faults.computeIfAbsent(
                        number,
                        _ -> new HostFaults(
                                cursed.get().faults(), cursed.get().tag().name() + turn, this, pace));
    }

    /**
     * Returns a host that is reachable right now.
     *
     * @throws RemoteException if the host does not exist, is still booting or is unreachable
     */
    SimulatedHost reached(int number, String name) throws RemoteException {
        Instant now = pace.now();
        away.values().removeIf(host -> host.there(now));
        SimulatedMachine machine =
                machines.numbered(number).orElseThrow(() -> new RemoteException(name + ": no route to host", true));
        SimulatedHost host = host(machine);
        if (now.isBefore(machine.bootedAt()) || !host.there(now)) {
            throw new RemoteException(name + ": connection timed out", true);
        }
        return host;
    }

    /** Persists a host after a change. */
    void keep(SimulatedHost host) {
        keeper.keep(COMPUTER + host.machine().number(), host.computer()::text);
    }

    @Override
    public Connection look(Address host, Entries outputs) throws RemoteException, InterruptedException {
        int number = SimulatedEndpoint.number(host, outputs);
        String name = SimulatedEndpoint.name(host, outputs);
        fate(number).before(name, "look");
        reached(number, name);
        SimulatedEndpoint.authenticate(
                name,
                outputs,
                machines.numbered(number).map(SimulatedMachine::authorizedKey).orElse(""));
        return new SimulatedConnection(this, number, name);
    }

    @Override
    public Connection connect(Address host, Entries outputs) throws RemoteException, InterruptedException {
        Instant end = pace.now().plus(BOOT);
        while (true) {
            try {
                return look(host, outputs);
            } catch (RemoteException failed) {
                if (!failed.retryable() || !pace.now().isBefore(end)) {
                    throw failed;
                }
            }
            pace.pause(PAUSE);
        }
    }

    @Override
    public void close() {
        SimulatedMachines.close(ownFolder, opened);
    }
}
