package io.skep.cli.differential;

import java.util.List;
import java.util.Optional;

/**
 * All places in which the tools differ at one stage of a step, and what the step was given.
 *
 * @param destroys whether OpenTofu plans to destroy something for good
 */
record Comparison(
        Stage stage,
        List<Mismatch> mismatches,
        GeneratedConfiguration configuration,
        List<String> options,
        boolean destroys) {
    enum Stage {
        EXIT,
        PLAN,
        STATE,
        FAILED_STATE
    }

    Optional<String> target() {
        return options.stream()
                .filter(option -> option.startsWith("-target="))
                .map(option -> option.split("=", 2)[1])
                .findFirst();
    }

    /** Returns the actions for an address, if they differ. */
    Optional<Mismatch> action(String address) {
        return mismatches.stream()
                .filter(mismatch -> mismatch.address().equals(address) && mismatch.isAction())
                .findFirst();
    }
}
