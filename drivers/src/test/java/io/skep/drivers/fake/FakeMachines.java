package io.skep.drivers.fake;

import io.skep.drivers.HostTag;
import io.skep.plans.text.value.Value.Entries;
import java.util.SortedMap;
import java.util.TreeMap;

/** Holds the machines of a {@link FakeDriver}. They outlive the driver, as a cloud outlives a process. Thread-safe. */
public final class FakeMachines {

    /** A fake machine. One that has not been started is only partly created. */
    public record Machine(HostTag tag, int number, boolean running, Entries settings) {}

    private final SortedMap<String, Machine> byName = new TreeMap<>();
    private int lastNumber;

    /** Returns the machines, keyed by {@code <topology>-<host>}. */
    public synchronized SortedMap<String, Machine> all() {
        return new TreeMap<>(byName);
    }

    /** Adds a stopped machine, without checking for an existing owner. */
    public synchronized Machine add(HostTag tag, Entries settings) {
        Machine machine = new Machine(tag, ++lastNumber, false, settings);
        byName.put(nameFor(tag), machine);
        return machine;
    }

    public synchronized void start(HostTag tag) {
        byName.computeIfPresent(
                nameFor(tag),
                (name, machine) -> new Machine(machine.tag(), machine.number(), true, machine.settings()));
    }

    /** Stops a machine, as an operator might outside skep. */
    public synchronized void stop(HostTag tag) {
        byName.computeIfPresent(
                nameFor(tag),
                (name, machine) -> new Machine(machine.tag(), machine.number(), false, machine.settings()));
    }

    public synchronized void remove(HostTag tag) {
        byName.remove(nameFor(tag));
    }

    static String nameFor(HostTag tag) {
        return tag.owner().topology() + "-" + tag.name();
    }
}
