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
 * The machines of one simulated world, which outlive whoever acts on them as a cloud outlives a process. The driver finds
 * them by skep's own folder for the topology, where a world was opened. Safe for several threads.
 */
public final class SimulatedMachines {

    private static final String PREFIX = "machine/";
    private static final Map<Path, Deque<Supplier<SimulatedMachines>>> OPEN = new ConcurrentHashMap<>();

    private final SortedMap<String, SimulatedMachine> byName = new TreeMap<>();
    private final Map<Integer, SimulatedMachine> byNumber = new HashMap<>();
    private final SimulationStore keeper;
    private final Supplier<Instant> now;
    private final Fate fate;
    private final Consumer<SimulatedMachine> gone;
    private int last;

    /**
     * Machines as they were kept.
     *
     * @param kept the kept pieces of the world, by key; those of other rooms are passed over
     * @param now the world's clock
     * @param gone told of a machine that was destroyed
     */
    public SimulatedMachines(
            SortedMap<String, String> kept, SimulationStore keeper, Supplier<Instant> now, Fate fate, Consumer<SimulatedMachine> gone) {
        this.keeper = keeper;
        this.now = now;
        this.fate = fate;
        this.gone = gone;
        kept.tailMap(PREFIX).forEach((key, text) -> {
            if (key.startsWith(PREFIX)) {
                SimulatedMachine machine = SimulatedMachine.of(text);
                put(machine);
                last = Math.max(last, machine.number());
            }
        });
    }

    /** From now on drivers that work for this folder find these machines, until that is closed; asked for at every use. */
    public static void open(Path ownFolder, Supplier<SimulatedMachines> world) {
        OPEN.computeIfAbsent(ownFolder, _ -> new ConcurrentLinkedDeque<>()).push(world);
    }

    /** A folder's world is closed; one that was open before it is the folder's again. */
    public static void close(Path ownFolder, Supplier<SimulatedMachines> world) {
        OPEN.computeIfPresent(ownFolder, (_, open) -> {
            open.remove(world);
            return open.isEmpty() ? null : open;
        });
    }

    /** The world that is open for a folder, or for one that it is in; none is while a topology has real hosts only. */
    static Optional<SimulatedMachines> openAt(Path ownFolder) {
        for (Path folder = ownFolder; folder != null; folder = folder.getParent()) {
            Deque<Supplier<SimulatedMachines>> open = OPEN.get(folder);
            Supplier<SimulatedMachines> world = open == null ? null : open.peek();
            if (world != null) {
                return Optional.of(world.get());
            }
        }
        return Optional.empty();
    }

    static SimulatedMachines at(Path ownFolder) throws RemoteException {
        return openAt(ownFolder)
                .orElseThrow(() -> new RemoteException("no simulated world is open for " + ownFolder, false));
    }

    /** Every machine, by name. */
    public synchronized Collection<SimulatedMachine> all() {
        return List.copyOf(byName.values());
    }

    synchronized boolean needsNoKey(HostTag tag) {
        SimulatedMachine machine = byName.get(nameFor(tag));
        return machine != null && machine.authorizedKey().isEmpty();
    }

    /** The machine at an address. */
    public synchronized Optional<SimulatedMachine> numbered(int number) {
        return Optional.ofNullable(byNumber.get(number));
    }

    /** The machine that bears the name a tag asks for, whoever's it is. */
    public Optional<SimulatedMachine> named(HostTag tag) throws RemoteException, InterruptedException {
        fate.before(tag.name(), "find");
        synchronized (this) {
            return Optional.ofNullable(byName.get(nameFor(tag)));
        }
    }

    /** Makes a machine, whoever it is for, or gives the one of that name another fate and starts it where it is off. */
    public SimulatedMachine make(HostTag tag, String image, String faults, Duration boot, String key)
            throws RemoteException, InterruptedException {
        fate.before(tag.name(), "create");
        SimulatedMachine machine = made(tag, image, faults, boot, key);
        fate.after(tag.name(), "create");
        return machine;
    }

    private synchronized SimulatedMachine made(HostTag tag, String image, String faults, Duration boot, String key) {
        SimulatedMachine old = byName.get(nameFor(tag));
        Instant booted = old == null || old.off() ? now.get().plus(boot) : old.bootedAt();
        SimulatedMachine machine = old == null
                ? new SimulatedMachine(++last, tag, image, faults, booted, key)
                : new SimulatedMachine(old.number(), old.tag(), old.image(), faults, booted, key);
        if (!machine.equals(old)) {
            keep(machine);
        }
        return machine;
    }

    private void keep(SimulatedMachine machine) {
        put(machine);
        keeper.keep(PREFIX + nameFor(machine.tag()), machine::text);
    }

    /** Turns the machine of a name off or on; one that is off answers nobody. */
    public void power(HostTag tag, Power wanted) throws RemoteException, InterruptedException {
        String act = wanted == Power.ON ? "start" : "stop";
        fate.before(tag.name(), act);
        turn(tag, wanted);
        fate.after(tag.name(), act);
    }

    private synchronized void turn(HostTag tag, Power wanted) {
        SimulatedMachine old = byName.get(nameFor(tag));
        if (old != null && old.off() == (wanted == Power.ON)) {
            Instant booted = wanted == Power.ON ? now.get() : SimulatedMachine.NEVER;
            keep(new SimulatedMachine(old.number(), old.tag(), old.image(), old.faults(), booted, old.authorizedKey()));
        }
    }

    /** Removes the machine of a name. */
    public void remove(HostTag tag) throws RemoteException, InterruptedException {
        fate.before(tag.name(), "destroy");
        lose(tag);
        fate.after(tag.name(), "destroy");
    }

    /** The machine of a name is destroyed, and by no act of anybody's: nothing befalls that. */
    public void lose(HostTag tag) {
        removed(tag).ifPresent(gone);
    }

    private synchronized Optional<SimulatedMachine> removed(HostTag tag) {
        Optional<SimulatedMachine> machine = Optional.ofNullable(byName.remove(nameFor(tag)));
        machine.ifPresent(each -> {
            byNumber.remove(each.number());
            keeper.drop(PREFIX + nameFor(tag));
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
