package io.skep.plans.core.model;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;

/**
 * Wraps a step that destroys a deposed instance, whose original address now belongs to its replacement. The wrapped
 * step must identify the instance by its own components, not by what is known about that address.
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
    public Entries run(ApplyContext context) throws RemoteException, UserError, InterruptedException {
        return step.run(context);
    }
}
