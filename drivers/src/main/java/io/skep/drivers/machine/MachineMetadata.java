package io.skep.drivers.machine;

import io.skep.drivers.vm.MachineDirectory;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Named;
import io.skep.plans.text.value.Value.Entries;

/**
 * The keys that the machine driver stores in a machine's directory in addition to its owner. The plugin keeps its own
 * files there too.
 */
record MachineMetadata(@Named(MachineMetadata.CREATED) boolean created, Entries process) {

    static final String PLUGIN = "plugin";

    /** The plugin's config for the machine, in the plugin's own format. It contains secrets. */
    static final String CONFIG = "config";

    /** The plugin process that is creating the machine. */
    static final String PROCESS = "process";

    /** Set when the plugin has finished creating the machine. A machine without it is removed and recreated. */
    static final String CREATED = "made";

    static final String HOST_KEY = "host_key";

    private static final SpecReader<MachineMetadata> READER = SpecReader.of(MachineMetadata.class);

    static MachineMetadata of(MachineDirectory directory) {
        return READER.read(directory.metadata());
    }

    /** Returns whether the machine was fully created. */
    static boolean isCreated(MachineDirectory directory) {
        return of(directory).created();
    }
}
