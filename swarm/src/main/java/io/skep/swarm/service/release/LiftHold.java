package io.skep.swarm.service.release;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.release.Hold;
import io.skep.plans.release.ReleaseJournal;
import io.skep.plans.release.ReleaseRecord;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.document.ObjectStep;

/**
 * Lets the next apply release the topology's version of a stack again.
 *
 * @param address any service of the stack
 */
public record LiftHold(Address address, String subject, ReleaseRecord record) implements ObjectStep, Step.Harmless {

    public static LiftHold of(ReleaseState state) {
        return new LiftHold(
                state.services().getFirst().address(), state.subject().toString(), state.record());
    }

    @Override
    public String title() {
        return "Lift the hold of " + subject;
    }

    @Override
    public Entries run(ApplyContext context) {
        ReleaseJournal.of(context).write(subject, record.withHold(record.hold().map(Hold::withLifted)));
        return Entries.NONE;
    }
}
