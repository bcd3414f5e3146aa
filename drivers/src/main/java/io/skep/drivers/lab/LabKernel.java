package io.skep.drivers.lab;

import java.util.Arrays;
import java.util.List;

/** Whose kernel a host runs on. */
enum LabKernel {

    /** That of the machine on which the containers run: quick, and many fit. */
    SHARED("shared"),

    /** One of its own, user-mode Linux inside its container, with a clock, a disk and network modules of its own. */
    OWN("own");

    private final String word;

    LabKernel(String word) {
        this.word = word;
    }

    /** As it is written in {@code kernel = "own"}. */
    String word() {
        return word;
    }

    /** Every word there is. */
    static List<String> words() {
        return Arrays.stream(values()).map(LabKernel::word).toList();
    }

    /** By its word; what says nothing is shared. */
    static LabKernel of(String word) {
        return word.equals(OWN.word) ? OWN : SHARED;
    }
}
