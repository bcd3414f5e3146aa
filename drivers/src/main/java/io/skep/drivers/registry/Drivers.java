package io.skep.drivers.registry;

import io.skep.drivers.Driver;
import io.skep.drivers.LocalSetup;
import io.skep.drivers.digitalocean.DigitalOceanDriver;
import io.skep.drivers.generic.GenericDriver;
import io.skep.drivers.host.CreateHost;
import io.skep.drivers.lab.LabDriver;
import io.skep.drivers.machine.MachineDriver;
import io.skep.drivers.openstack.OpenStackDriver;
import io.skep.drivers.qemu.QemuDriver;
import io.skep.drivers.simulated.SimulatedDriver;
import io.skep.drivers.virtualbox.VirtualBoxDriver;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlannedStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.schema.Labels;
import io.skep.plans.text.value.Value.Entries;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;

/**
 * The drivers there are. A new one is one folder and one line here, or a folder of jars in {@code ~/.skep/drivers}; one that needs heavy libraries
 * is a module of its own and a line in {@link DriverDirectories}.
 */
public final class Drivers {

    private static final List<Driver> LIST = List.of(
            new DigitalOceanDriver(),
            new GenericDriver(),
            new LabDriver(),
            new MachineDriver(),
            new OpenStackDriver(),
            new QemuDriver(),
            new SimulatedDriver(),
            new VirtualBoxDriver());

    private static final DriverDirectories FOLDERS = DriverDirectories.ofThisMachine();
    private static final SortedMap<String, Driver> BY_NAME = new ConcurrentSkipListMap<>();

    static {
        LIST.forEach(Drivers::use);
    }

    private Drivers() {}

    /** Adds a driver, or takes the place of the one of its name; for simulated fleets, before anything is planned. */
    public static void use(Driver driver) {
        BY_NAME.put(driver.name(), driver);
    }

    /** Every driver that is at hand: skep's own, and of those in folders what a topology has named. */
    public static Collection<Driver> all() {
        return List.copyOf(BY_NAME.values());
    }

    /** The driver of a name; loaded now where it lies in a folder. */
    public static Driver named(String name) {
        Driver driver = BY_NAME.get(name);
        return driver != null ? driver : fromFolder(name);
    }

    private static synchronized Driver fromFolder(String name) {
        Driver other = BY_NAME.get(name);
        if (other != null) {
            return other;
        }
        Driver driver = FOLDERS.load(name)
                .orElseThrow(() -> new UserError(
                        "There is no driver \"" + name + "\"; there are " + String.join(", ", names()) + "."));
        use(driver);
        return driver;
    }

    /** What may be written in {@code driver "<name>" {}}, for each name. */
    public static Labels schemas() {
        return new Labels(names(), name -> named(name).settings());
    }

    private static SortedSet<String> names() {
        TreeSet<String> names = new TreeSet<>(FOLDERS.names());
        names.addAll(BY_NAME.keySet());
        return names;
    }

    /** What the hosts that a plan creates need on this machine, in the order in which it must run. Changes nothing. */
    public static List<LocalSetup> localSetupFor(Plan plan) throws InterruptedException {
        record Request(String driver, Entries settings) {}
        Set<Request> checked = new HashSet<>();
        Set<LocalSetup> needed = new LinkedHashSet<>();
        for (PlannedStep planned : plan.steps()) {
            if (planned.step() instanceof CreateHost host && checked.add(new Request(host.driver(), host.settings()))) {
                needed.addAll(named(host.driver()).localSetup(host.settings()));
            }
        }
        return List.copyOf(needed);
    }
}
