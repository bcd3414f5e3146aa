package io.skep.cli.machine.cloud;

import io.skep.cli.machine.store.MachineConfig;
import io.skep.drivers.ExternalHosts.ExternalHost;
import io.skep.drivers.Found;
import io.skep.plans.text.value.Value.Entries;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One of Docker Machine's cloud drivers, and how its {@code config.json} translates to the skep driver for that cloud. */
public interface MachineCloud {

    /** The block of {@code config.json} that belongs to the driver. */
    String DRIVER = "Driver";

    /** The name of the private key in a machine's directory, unless the config names another. */
    String KEY_FILE = "id_rsa";

    /** Docker Machine opens its ports to every address. */
    List<String> ANYWHERE = List.of("0.0.0.0/0");

    /** Returns the cloud for a value of {@code --driver}, or empty if skep has no driver for it. */
    static Optional<MachineCloud> named(String name) {
        return Optional.ofNullable(
                switch (name) {
                    case "amazonec2" -> new AmazonEc2Machines();
                    case "digitalocean" -> new DigitalOceanMachines();
                    case "google" -> new GoogleMachines();
                    case "openstack" -> new OpenStackMachines();
                    default -> null;
                });
    }

    /** Returns the name of skep's driver, which has the {@link io.skep.drivers.ExternalHosts} capability. */
    String skepDriver();

    CloudFlags flags();

    /** Checks and completes a new machine's config, which already holds the values of the flags. */
    void complete(MachineConfig machine, Map<String, String> environment);

    /**
     * Returns the settings for skep's driver.
     *
     * @param direct the settings that follow from one flag each
     * @param directory the machine's directory in the store
     */
    Entries settings(MachineConfig machine, Entries direct, Path directory);

    /** Returns the process's environment, with the credentials that the machine's config holds. */
    Map<String, String> environment(MachineConfig machine, Map<String, String> process);

    /** Returns the cloud's ID for the machine, or empty if its creation did not get that far. */
    Optional<String> id(MachineConfig machine);

    /** Writes the ID of a host that skep's driver created into the config. */
    void recordId(MachineConfig machine, Found host);

    /** Returns the address at which Docker Machine would reach the machine. */
    Optional<String> address(MachineConfig machine, ExternalHost host);

    /** Returns the key pair that Docker Machine registered for this machine alone. */
    default Optional<String> ownKeyPair(MachineConfig machine) {
        return Optional.empty();
    }

    /** Returns whether the instance existed before Docker Machine adopted it. */
    default boolean isAdopted(MachineConfig machine) {
        return false;
    }

    /** Returns the user's private key that a new machine logs in with, or empty if skep generates one. */
    default Optional<Path> suppliedKey(MachineConfig machine) {
        return Optional.empty();
    }

    /** Returns whether a restart must keep the power on, because Docker Machine's keeps the address. */
    default boolean restartsOverSsh() {
        return false;
    }

    /** Returns a field of the driver's block, or empty if it is missing or empty. */
    static Optional<String> field(MachineConfig machine, String name) {
        return Optional.of(machine.text(DRIVER, name)).filter(text -> !text.isEmpty());
    }

    /** Returns the port of a legacy Swarm manager, which Docker Machine opens too. */
    static List<String> swarmPorts(MachineConfig machine) {
        return machine.bool(DRIVER, "SwarmMaster")
                ? List.of(machine.text(DRIVER, "SwarmHost").replaceFirst(".*:", ""))
                : List.of();
    }
}
