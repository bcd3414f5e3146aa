package io.skep.swarm.service.release;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.document.ObjectStep;

/**
 * Notes in the state that a service is rolled back, or that its hold is lifted. It precedes the rollback itself, so that one that
 * is killed holds too.
 *
 * @param outputs the service's new {@link ReleaseMark}
 */
public record MarkRollback(Address address, Entries outputs) implements ObjectStep, Step.Harmless {

    @Override
    public String title() {
        return ReleaseMark.of(outputs).isHold()
                ? "Hold service " + dockerName() + " at its earlier release"
                : "Lift the hold of service " + dockerName();
    }

    @Override
    public Entries run(ApplyContext context) {
        return outputs;
    }
}
