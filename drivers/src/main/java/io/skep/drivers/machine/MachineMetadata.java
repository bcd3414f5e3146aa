package io.skep.drivers.machine;

import io.skep.drivers.vm.MachineDirectory;
import io.skep.plans.text.value.Values;

/** What is written in a machine's folder beside whose it is. Its plugin keeps files there too. */
final class MachineMetadata {

    static final String PLUGIN = "plugin";

    /** What the plugin knows, in its own words; it holds secrets. */
    static final String CONFIG = "config";

    /** The process that makes the machine. */
    static final String PROCESS = "process";

    /** Written when the plugin has done its part: a machine without it is removed and made anew. */
    static final String MADE = "made";

    static final String HOST_KEY = "host_key";

    private MachineMetadata() {}

    /** Whether the machine is whole. */
    static boolean made(MachineDirectory folder) {
        return Values.boolOf(folder.marks(), MADE).orElse(false);
    }
}
