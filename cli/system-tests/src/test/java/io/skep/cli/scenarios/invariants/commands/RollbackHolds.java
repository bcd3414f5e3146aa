package io.skep.cli.scenarios.invariants.commands;

import io.skep.cli.scenarios.harness.Operation;
import io.skep.cli.scenarios.harness.TrialResult;
import io.skep.cli.scenarios.invariants.Invariant;
import io.skep.cli.simulation.SimulationHarness;
import java.util.Optional;

/**
 * An undisturbed rollback gives the service web the spec that it had before its release, and an apply of the same topology leaves
 * it so. That holds however often the rollback is repeated.
 */
public final class RollbackHolds implements Invariant {
    private String topology = "";
    private Optional<String> running = Optional.empty();
    private Optional<String> beforeRelease = Optional.empty();
    private boolean isRolledBack;

    @Override
    public Optional<String> findViolation(SimulationHarness harness, TrialResult result) {
        Operation operation = result.operation();
        boolean isRollback = result.command().filter(run -> run.is("rollback")).isPresent();
        if (operation.verb().equals("apply") && !operation.argument().equals(topology)) {
            topology = operation.argument();
            Optional<String> before = isRolledBack ? beforeRelease : running;
            running = specOfWeb(harness);
            // An edit during the hold becomes part of the live release.
            beforeRelease = isHeld(harness) ? running : before;
            isRolledBack = false;
        } else if (isRollback && operation.isUndisturbed() && beforeRelease.isPresent()) {
            isRolledBack = true;
            if (!result.command().orElseThrow().succeeded()) {
                return Optional.of("the rollback failed: " + result.command().orElseThrow());
            }
        } else if (operation.verb().equals("destroy")) {
            isRolledBack = false;
        }
        return !isRolledBack || specOfWeb(harness).equals(beforeRelease)
                ? Optional.empty()
                : Optional.of("web has " + specOfWeb(harness) + ", and had " + beforeRelease + " before its release");
    }

    private static boolean isHeld(SimulationHarness harness) {
        return harness.store().load().stream()
                .flatMap(state -> state.releases().values().stream())
                .anyMatch(record -> record.hold().isPresent());
    }

    /** Reads only the service, because this runs after every apply of every series. */
    private static Optional<String> specOfWeb(SimulationHarness harness) {
        return harness.world().swarms().stream()
                .flatMap(swarm -> swarm.objects("services").stream())
                .filter(service -> service.at("/Spec/Name").asString("").equals("web"))
                .map(service -> service.at("/Spec/TaskTemplate/ContainerSpec").toString())
                .findFirst();
    }
}
