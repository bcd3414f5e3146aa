package io.skep.cli.components;

import io.skep.drivers.host.BackingVm;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.provider.object.ProviderObject;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;

/** Tells what skep took over. A plan that may harm it is refused, where other topologies, which have been applied that way, get a warning. */
final class TakenOver {
    private TakenOver() {}

    static boolean vm(PlanContext context, Address vm) {
        return context.readsTerraformFiles()
                || ProviderObject.creationOf(context.storedOutputs(vm)).isEmpty();
    }

    static boolean host(PlanContext context, Address host) {
        return context.readsTerraformFiles()
                || (context.observed(host) instanceof Observed.Present(Entries values, Entries _)
                        && BackingVm.of(values)
                                .filter(vm -> vm(context, vm.resource()))
                                .isPresent());
    }
}
