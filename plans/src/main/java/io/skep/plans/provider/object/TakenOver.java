package io.skep.plans.provider.object;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.effect.ProvidedMachine;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;

/** Tells what skep took over. A plan that may harm it is refused, where other topologies, which have been applied that way, get a warning. */
public final class TakenOver {
    private TakenOver() {}

    public static boolean vm(PlanContext context, Address vm) {
        return context.readsTerraformFiles()
                || ProviderObject.creationOf(context.storedOutputs(vm)).isEmpty();
    }

    public static boolean host(PlanContext context, Address host) {
        ProvidedMachine machine = context.providedMachines().get(host);
        return context.readsTerraformFiles()
                || (machine != null && context.observed(host) instanceof Observed.Present && vm(context, machine.vm()));
    }
}
