package io.skep.drivers.lab;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** The kernel that a lab host runs on. */
enum LabKernel {

    /** The kernel of the machine that runs the containers. Such hosts start quickly and use few resources. */
    SHARED,

    /** User-mode Linux inside the container, which gives the host its own clock, disk and network modules. */
    OWN;

    /** Returns the value as written in the configuration, such as {@code own} in {@code kernel = "own"}. */
    String keyword() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns all valid configuration values. */
    static List<String> keywords() {
        return Arrays.stream(values()).map(LabKernel::keyword).toList();
    }

    /** Parses a configuration value. Anything other than {@code own} means {@link #SHARED}. */
    static LabKernel of(String keyword) {
        return keyword.equals(OWN.keyword()) ? OWN : SHARED;
    }
}
