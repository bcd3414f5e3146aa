package io.skep.drivers.rules;

import io.skep.drivers.host.BackingVm;
import io.skep.drivers.host.HostSpec;
import io.skep.drivers.host.VmAccess;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanCheck;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.failure.NextStep;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Rejects a plan in which a host and its VM would not be replaced together, or in which a host could not be reached. */
public final class DeclaredVms implements PlanCheck {

    @Override
    public List<Diagnostic> check(PlanContext context) {
        List<Diagnostic> errors = new ArrayList<>();
        Map<Address, Address> hostsByVm = new HashMap<>();
        for (Address host : context.desiredAddresses(Kinds.HOST)) {
            Entries spec = context.spec(host).orElse(Entries.NONE);
            BackingVm.of(spec).ifPresent(vm -> {
                Address other = hostsByVm.putIfAbsent(vm.resource(), host);
                if (other != null) {
                    errors.add(Diagnostic.error(
                                    "Duplicate host resource",
                                    other + " and " + context.describe(host) + " both name " + vm.resource() + ".")
                            .withHint("Give each host a VM of its own, as in resource = TYPE.NAME[count.index]."));
                }
                VmAccess.checkSensitive(
                                context.describe(host), HostSpec.Stored.of(spec).access())
                        .ifPresent(errors::add);
                vm.cloudInit()
                        .filter(cloudInit -> !context.dependencies(host).contains(cloudInit)
                                && !(context.change(host) instanceof Change.NoOp))
                        .ifPresent(cloudInit -> errors.add(Diagnostic.error(
                                        "Invalid driver settings",
                                        context.describe(host) + " names its cloud_init in a string.")
                                .withHint("Refer to the block, as in cloud_init = " + cloudInit + ".")));
                checkReplacement(context, host, vm).ifPresent(errors::add);
            });
        }
        return errors;
    }

    private static Optional<Diagnostic> checkReplacement(PlanContext context, Address host, BackingVm vm) {
        if (context.lifecycle(vm.resource()).createBeforeDestroy()) {
            return Optional.of(Diagnostic.error(
                            "Cannot create a host's VM before destroy",
                            context.describe(vm.resource()) + " is the machine of " + host
                                    + ", so it must be drained and destroyed before its successor is created. It sets"
                                    + " create_before_destroy, or inherits that from a resource that refers to it.")
                    .withHint(
                            "Remove create_before_destroy from the VM. Let a resource that needs it refer to the host instead, as in "
                                    + host + ".address."));
        }
        boolean keepsVm = context.change(host) instanceof Change.Replace replace
                && BackingVm.of(replace.before())
                        .filter(before -> before.resource().equals(vm.resource()))
                        .isPresent()
                && !vm.isDestroyed(context);
        return keepsVm
                ? Optional.of(Diagnostic.error(
                                "Cannot replace a host without its VM",
                                "This plan replaces " + context.describe(host) + ", but not its machine, "
                                        + vm.resource() + ".")
                        .with(NextStep.skep("apply", "-replace=" + vm.resource())))
                : Optional.empty();
    }
}
