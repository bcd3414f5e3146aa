package io.skep.cli.simulated.promises;

import io.skep.cli.simulated.Shape;
import io.skep.cli.simulation.Trial;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.text.value.Values;
import java.util.Optional;

/** Guarantee 10: skep never destroys a resource that is still in the configuration, however many reads fail. */
public final class DestroyAsked implements Promise {

    @Override
    public Optional<String> broken(Trial trial, Trial.Ending ending) {
        if (ending.plan().isEmpty()) {
            return Optional.empty();
        }
        Plan plan = ending.plan().get();
        return plan.changes().stream()
                .filter(change ->
                        (change instanceof Change.Delete && plan.desired().containsKey(change.address()))
                                || (change instanceof Change.Replace replace
                                        && change.address().kind().equals("host")
                                        && !asksForAnotherImage(ending, replace)))
                .map(Change::toString)
                .findFirst();
    }

    /**
     * Returns whether the host's image has changed, which is the only reason that a scenario can give to replace a
     * host.
     */
    private static boolean asksForAnotherImage(Trial.Ending ending, Change.Replace host) {
        Shape shape = ending.shape().orElseThrow();
        String desired =
                shape.settings().get("image-" + shape.hosts().get(host.address().label()));
        return desired != null
                && !Values.textOf(Values.entriesOf(host.before(), "settings"), "image")
                        .equals(Optional.of(desired));
    }
}
