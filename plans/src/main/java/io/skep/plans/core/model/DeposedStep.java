package io.skep.plans.core.model;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.effect.Effect;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;

/**
 * Wraps a step that destroys a deposed instance: the old instance in a create-before-destroy replacement. The original
 * address now belongs to the new instance, so the wrapped step must use the IDs in its own fields and must not look up
 * the outputs of that address.
 *
 * @param address the address under which the deposed instance is stored
 */
public record DeposedStep(Address address, Step step) implements Step {

    @Override
    public Address target() {
        return step.target();
    }

    @Override
    public String title() {
        return step.title() + " (deposed)";
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        if (!(context.change(address) instanceof Change.Delete)) {
            return step.effects(context);
        }
        // The deposed instance has a Delete of its own, so an earlier apply left it behind. List its data loss under
        // the deposed address, because the original address belongs to the new instance.
        return step.effects(context).stream()
                .map(effect ->
                        effect instanceof Effect.ErasesData loss ? new Effect.ErasesData(address, loss.kind()) : effect)
                .toList();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, UserError, InterruptedException {
        return step.runDeposed(context, address);
    }
}
