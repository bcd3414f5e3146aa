package io.skep.drivers.lab;

import java.util.Arrays;
import java.util.List;

/** The kernel that a lab host runs on. */
enum LabKernel {

    /** The kernel of the machine that runs the containers. Such hosts start quickly and use few resources. */
    SHARED("shared"),

    /** User-mode Linux inside the container, which gives the host its own clock, disk and network modules. */
    OWN("own");

    private final String word;

    LabKernel(String word) {
        this.word = word;
    }

    /** Returns the value as written in the configuration, such as {@code own} in {@code kernel = "own"}. */
    String word() {
        return word;
    }

    /** Returns all valid configuration values. */
    static List<String> words() {
        return Arrays.stream(values()).map(LabKernel::word).toList();
    }

    /** Parses a configuration value. Anything other than {@code own} means {@link #SHARED}. */
    static LabKernel of(String word) {
        return word.equals(OWN.word) ? OWN : SHARED;
    }
}
