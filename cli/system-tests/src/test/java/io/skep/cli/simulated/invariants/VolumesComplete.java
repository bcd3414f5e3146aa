package io.skep.cli.simulated.invariants;

import io.skep.cli.simulation.SimulationHarness;
import java.util.Optional;

/**
 * Guarantee 18: a declared volume that has held data has a complete copy at every instant, and no task starts on an empty or
 * partial one, unless the plan lists the volume as a permanent loss.
 */
public final class VolumesComplete implements Invariant {

    @Override
    public Optional<String> findViolation(SimulationHarness harness, SimulationHarness.RunResult result) {
        harness.volumes().check(result.operation().verb());
        return harness.volumes().violation();
    }
}
