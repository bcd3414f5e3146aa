package io.skep.cli.machine.host;

import io.skep.cli.machine.args.MachineFlag;
import io.skep.cli.machine.args.ParsedArguments;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;

/**
 * Adapts one docker-machine driver to skep's {@link Driver} API. A mapping converts flags and environment variables to
 * {@code config.json}, and {@code config.json} to driver settings. {@link MachineLifecycle} then calls the driver.
 *
 * <p>To back another docker-machine driver with one of skep's own drivers, implement this interface and add a case to
 * {@link MachineDrivers#mappingFor}. See {@link VirtualBoxMapping} for an example.
 */
public interface DriverMapping extends AutoCloseable {
    /** The block of {@code config.json} that belongs to the driver. */
    String DRIVER_BLOCK = "Driver";

    /** Returns the flags that this driver adds to {@code create}. */
    List<MachineFlag> flags();

    /** Writes the flag values into a new machine's config. Fails with {@link io.skep.cli.machine.args.MachineError} if one is missing or invalid. */
    void configure(MachineConfig machine, ParsedArguments arguments);

    /** Returns the driver that manages the machine. */
    Driver driver(MachineConfig machine);

    /** Converts the machine's config to settings for its {@link #driver}. */
    Entries settings(MachineConfig machine);

    /**
     * Copies settings that were changed outside of skep into the config, so that starting the machine does not revert
     * them.
     */
    default void refresh(MachineConfig machine, Entries observedSettings) {}

    /** Returns the SSH endpoint to store for a running host. */
    default Endpoint endpoint(Found host) {
        return host.endpoint().orElseThrow();
    }

    /** Returns the reasons why the pre-create check fails, or an empty list if it passes. */
    default List<String> preCreateProblems(MachineConfig machine) {
        return driver(machine).problems(settings(machine));
    }

    /** Copies files that the flags name into the new machine's directory. */
    default void importFiles(MachineConfig machine) {}

    /** Returns whether machines have SSH access. Machines without it are not provisioned. */
    default boolean hasSsh() {
        return true;
    }

    /** Returns whether a running machine is restarted over SSH, because stopping it would change its address. */
    default boolean restartsOverSsh() {
        return false;
    }

    /** Releases the resources that {@link #configure} acquired, such as a plugin process. */
    @Override
    default void close() {}
}
