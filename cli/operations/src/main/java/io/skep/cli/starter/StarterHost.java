package io.skep.cli.starter;

import io.skep.drivers.generic.inventory.HostBlockLabels;
import io.skep.drivers.generic.inventory.InventoryHost;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * A host for which {@code skep init -compose} writes a block: an existing machine, or one that a driver will create.
 */
public final class StarterHost {
    private final String label;
    private final boolean isManager;
    private final Optional<InventoryHost> machine;
    private final Optional<StarterDriver> driver;

    private StarterHost(
            String label, boolean isManager, Optional<InventoryHost> machine, Optional<StarterDriver> driver) {
        this.label = label;
        this.isManager = isManager;
        this.machine = machine;
        this.driver = driver;
    }

    /** Labels each machine with the first part of its name or, if it has only an address, with its position. */
    public static List<StarterHost> existing(List<InventoryHost> machines, List<InventoryHost> managers) {
        List<StarterHost> hosts = new ArrayList<>();
        Map<String, String> labels = new TreeMap<>();
        for (InventoryHost machine : machines) {
            boolean isIpAddress = machine.name().matches("[\\d.]+|.*:.*");
            String name = isIpAddress ? numbered(hosts.size()) : machine.name().replaceFirst("\\..*", "");
            String label = HostBlockLabels.unique(name, labels);
            labels.put(label, machine.address());
            hosts.add(new StarterHost(label, managers.contains(machine), Optional.of(machine), Optional.empty()));
        }
        return hosts;
    }

    /** Returns hosts for a driver to create, of which the first are managers. */
    public static List<StarterHost> created(String driverName, int count, int managerCount) {
        StarterDriver driver = StarterDriver.named(driverName);
        return IntStream.range(0, count)
                .mapToObj(index ->
                        new StarterHost(numbered(index), index < managerCount, Optional.empty(), Optional.of(driver)))
                .toList();
    }

    /** Returns a host that a topology already has. */
    static StarterHost declared(String label, boolean isManager) {
        return new StarterHost(label, isManager, Optional.empty(), Optional.empty());
    }

    private static String numbered(int index) {
        return "node-" + (index + 1);
    }

    String label() {
        return label;
    }

    boolean isManager() {
        return isManager;
    }

    Optional<String> address() {
        return machine.map(InventoryHost::address);
    }

    /** Returns the driver that creates the host, or empty if the host exists. */
    Optional<StarterDriver> driver() {
        return driver;
    }

    String driverBlock(List<String> openPorts) {
        return machine.map(InventoryHost::driverBlock)
                .orElseGet(() -> driver.orElseThrow().block(openPorts));
    }
}
