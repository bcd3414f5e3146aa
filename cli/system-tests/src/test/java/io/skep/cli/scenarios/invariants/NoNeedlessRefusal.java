package io.skep.cli.scenarios.invariants;

import io.skep.cli.scenarios.harness.Operation;
import io.skep.cli.scenarios.harness.TopologyShape;
import io.skep.cli.scenarios.harness.TrialResult;
import io.skep.cli.simulation.SimulationHarness;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Refusing everything would keep guarantee 28, so this is its counterweight. Once skep has taken a topology on, it asks for no consent
 * to apply it again, to release, to change an engine's settings, to add a worker, to roll back or to destroy.
 */
public final class NoNeedlessRefusal implements Invariant {

    private static final Pattern ORDINARY_SETTINGS = Pattern.compile("tag-.*|page|token|grace|size|engine_mtu|version");

    /** The topology that skep last took on as a whole, and without a consent that it may still need. */
    private Optional<TopologyShape> approved = Optional.empty();

    @Override
    public Optional<String> findViolation(SimulationHarness harness, TrialResult result) {
        Operation operation = result.operation();
        boolean isRefused = !AdviceWorks.refusingHazards(result).isEmpty();
        if (isRefused && operation.verb().equals("destroy")) {
            return Optional.of("a destroy was refused: " + result.planDiagnostics());
        } else if (operation.verb().matches("vanish|destroy|saved")
                || operation.faults().contains("gone")) {
            approved = Optional.empty();
        } else if (result.plan().isPresent()) {
            // A change that is deferred meets the gate only later.
            boolean defersEdit = !result.plan().get().omissions().deferred().isEmpty() && !isOrdinaryEdit(result);
            approved = result.shape()
                    .filter(_ -> !defersEdit)
                    .filter(shape ->
                            shape.equals(shape.withoutOptions()) || (result.isComplete() && !operation.isPartial()));
        } else if (isRefused && operation.faults().isEmpty() && isOrdinaryEdit(result)) {
            return Optional.of(
                    "an ordinary edit of " + approved.orElseThrow() + "was refused: " + result.planDiagnostics());
        }
        return result.command()
                .filter(run -> run.is("rollback") && run.exitedWith(8))
                .map(run -> "a rollback was refused: " + run);
    }

    private boolean isOrdinaryEdit(TrialResult result) {
        return approved.flatMap(base -> result.shape().filter(next -> isOrdinary(base.withoutOptions(), next)))
                .isPresent();
    }

    private static boolean isOrdinary(TopologyShape base, TopologyShape next) {
        return base.services().equals(next.services())
                && changedKeys(base.settings(), next.settings()).allMatch(ORDINARY_SETTINGS.asMatchPredicate())
                && changedKeys(base.hosts(), next.hosts())
                        .allMatch(host -> !base.hosts().containsKey(host)
                                && "worker".equals(next.hosts().get(host)));
    }

    private static Stream<String> changedKeys(Map<String, String> before, Map<String, String> after) {
        return Stream.concat(before.keySet().stream(), after.keySet().stream())
                .filter(key -> !before.getOrDefault(key, "").equals(after.getOrDefault(key, "")));
    }
}
