package io.skep.plans.provider.object;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.effect.ProvidedMachine;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;

/**
 * Tells whether skep took a VM or a host over from Terraform, instead of creating it.
 *
 * <p>Several checks use this to choose between an error and a warning. A plan that may harm something taken over is
 * refused. Other topologies only get a warning, because earlier releases applied such plans.
 */
public final class TakenOver {
    private TakenOver() {}

    /** Returns whether the topology includes Terraform's files, or skep has no record of creating this VM. */
    public static boolean vm(PlanContext context, Address vm) {
        return context.readsTerraformFiles()
                || ProviderObject.creationOf(context.storedOutputs(vm)).isEmpty();
    }

    /** Returns whether the topology includes Terraform's files, or the host runs on a VM that was taken over. */
    public static boolean host(PlanContext context, Address host) {
        ProvidedMachine machine = context.providedMachines().get(host);
        return context.readsTerraformFiles()
                || (machine != null && context.observed(host) instanceof Observed.Present && vm(context, machine.vm()));
    }
}
