package io.skep.cli.scenarios.invariants;

import io.skep.cli.scenarios.harness.TrialResult;
import io.skep.cli.scenarios.invariants.commands.CommandDidItsJob;
import io.skep.cli.scenarios.invariants.commands.HostsWithinImpact;
import io.skep.cli.scenarios.invariants.commands.NoPendingEditApplied;
import io.skep.cli.scenarios.invariants.commands.RefusalChangesNothing;
import io.skep.cli.scenarios.invariants.commands.RollbackHolds;
import io.skep.cli.simulation.SimulationHarness;
import java.util.List;
import java.util.Optional;

/** A guarantee that must hold after every simulated run, whatever faults occurred during it. */
public interface Invariant {

    /** Describes how the run that just ended violated this invariant, or returns empty if the invariant held. */
    Optional<String> findViolation(SimulationHarness harness, TrialResult result) throws InterruptedException;

    /** Returns the name that identifies this invariant in reports. */
    default String name() {
        return getClass().getSimpleName();
    }

    /**
     * Returns new instances for the guarantees, numbered as in docs/concepts.md. Some invariants keep state
     * between runs, so each harness needs its own instances.
     */
    static List<Invariant> all() {
        return List.of(
                new StateIntact(),
                new NothingLeaks(),
                new ForeignUntouched(),
                new QuorumHeld(),
                new NoNeedlessRefusal(),
                new GoalReached(),
                new SettingsOnHosts(),
                new TunnelsOnHosts(),
                new ProviderObjectsTracked(),
                new NothingMoreToDo(),
                new NoSecretsExposed(),
                new OnlyPlannedSteps(),
                new SingleWriter(),
                new NoUnintendedDestroy(),
                new NodesUnique(),
                new EndsInTime(),
                new WithinBatch(),
                new RefusedEarly(),
                new AccurateHealthReports(),
                new DataStays(),
                new ImpactIsUpperBound(),
                new NoFalseAlarm(),
                new NoFalseDrift(),
                new VolumesComplete(),
                new ProtectionHolds(),
                new LossesGoLast(),
                new WorkGoesOn(),
                new EnginesComeBack(),
                new ReturnDoesNoHarm(),
                new GracePeriodsKept(),
                new RevokedAccess(),
                new ShortViewHidesNothing(),
                new PortsStayClosed(),
                new HostsWithinImpact(),
                new NoPendingEditApplied(),
                new RefusalChangesNothing(),
                new RollbackHolds(),
                new CommandDidItsJob());
    }
}
