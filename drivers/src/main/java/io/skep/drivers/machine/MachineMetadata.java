package io.skep.drivers.machine;

import io.skep.drivers.vm.MachineDirectory;
import io.skep.plans.text.value.Values;

/**
 * The keys that the machine driver stores in a machine's directory in addition to its owner. The plugin keeps its own
 * files there too.
 */
final class MachineMetadata {

    static final String PLUGIN = "plugin";

    /** The plugin's config for the machine, in the plugin's own format. It contains secrets. */
    static final String CONFIG = "config";

    /** The plugin process that is creating the machine. */
    static final String PROCESS = "process";

    /** Set when the plugin has finished creating the machine. A machine without it is removed and recreated. */
    static final String CREATED = "made";

    static final String HOST_KEY = "host_key";

    private MachineMetadata() {}

    /** Returns whether the machine was fully created. */
    static boolean isCreated(MachineDirectory directory) {
        return Values.boolOf(directory.metadata(), CREATED).orElse(false);
    }
}
