package io.skep.drivers.registry;

import io.skep.drivers.Driver;
import io.skep.drivers.digitalocean.DigitalOceanDriver;
import io.skep.drivers.generic.GenericDriver;
import io.skep.drivers.hetzner.HetznerDriver;
import io.skep.drivers.lab.LabDriver;
import io.skep.drivers.machine.MachineDriver;
import io.skep.drivers.openstack.OpenStackDriver;
import io.skep.drivers.provider.ProviderDriver;
import io.skep.drivers.qemu.QemuDriver;
import io.skep.drivers.simulated.SimulatedDriver;
import io.skep.drivers.virtualbox.VirtualBoxDriver;
import io.skep.plans.failure.UserError;
import io.skep.plans.schema.Labels;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The list of drivers. A new built-in driver is a package and one entry here. A user's driver is a directory of jars
 * in {@code ~/.skep/drivers}.
 */
public final class Drivers {

    private static final List<Driver> BUILT_IN = List.of(
            new DigitalOceanDriver(),
            new GenericDriver(),
            new HetznerDriver(),
            new LabDriver(),
            new MachineDriver(),
            new OpenStackDriver(),
            new ProviderDriver(),
            new QemuDriver(),
            new SimulatedDriver(Drivers::named),
            new VirtualBoxDriver());

    /** The drivers that need a large SDK. Each is a submodule, and is loaded only when something names it. */
    private static final List<String> BUNDLED = List.of("aws", "google", "jclouds");

    private static final DriverDirectories DIRECTORIES = DriverDirectories.ofThisMachine(BUNDLED);
    private static final SortedMap<String, Driver> BY_NAME = new ConcurrentSkipListMap<>();

    static {
        BUILT_IN.forEach(Drivers::register);
    }

    private Drivers() {}

    /** Registers a driver, replacing any driver with the same name. Simulations call this before planning. */
    public static void register(Driver driver) {
        BY_NAME.put(driver.name(), driver);
    }

    /** Returns the loaded drivers: the built-in ones, and those from directories that a topology has referred to. */
    public static Collection<Driver> all() {
        return List.copyOf(BY_NAME.values());
    }

    /** Returns the named driver, loading it from its directory if necessary. */
    public static Driver named(String name) {
        Driver driver = BY_NAME.get(name);
        return driver != null ? driver : loadFromDirectory(name);
    }

    private static synchronized Driver loadFromDirectory(String name) {
        Driver loaded = BY_NAME.get(name);
        if (loaded != null) {
            return loaded;
        }
        Driver driver = DIRECTORIES
                .load(name)
                .orElseThrow(() -> new UserError(
                        "Unknown driver \"" + name + "\". Available drivers: " + String.join(", ", names()) + "."));
        register(driver);
        return driver;
    }

    /** Returns the schema of the {@code driver "<name>" {}} block for each driver name. */
    public static Labels schemas() {
        return new Labels(names(), name -> named(name).settings());
    }

    /** Returns the names of the drivers that ship with skep, without loading any. */
    public static SortedSet<String> shippedNames() {
        TreeSet<String> names = new TreeSet<>(BUNDLED);
        BUILT_IN.forEach(driver -> names.add(driver.name()));
        return names;
    }

    private static SortedSet<String> names() {
        TreeSet<String> names = new TreeSet<>(DIRECTORIES.names());
        names.addAll(BY_NAME.keySet());
        return names;
    }
}
