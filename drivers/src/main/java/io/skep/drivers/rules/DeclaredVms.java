package io.skep.drivers.rules;

import io.skep.drivers.host.BackingVm;
import io.skep.drivers.host.ChangedDriver;
import io.skep.drivers.host.HostSpec;
import io.skep.drivers.host.VmAccess;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.failure.NextStep;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Value.Entries;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Rejects a plan in which a host and its VM would not be replaced together, or in which a host could not be reached. */
public final class DeclaredVms implements PlanCheck {
    private static final int MAX_LISTED = 3;

    @Override
    public List<Diagnostic> check(PlanContext context) {
        List<Diagnostic> errors = new ArrayList<>();
        Map<Address, Address> hostsByVm = new HashMap<>();
        for (Address host : context.desiredAddresses(Kinds.HOST)) {
            Entries spec = context.spec(host).orElse(Entries.NONE);
            BackingVm.of(spec).ifPresent(vm -> {
                for (Address resource : vm.resources()) {
                    Address other = hostsByVm.putIfAbsent(resource, host);
                    if (other != null) {
                        errors.add(duplicate(context, other, host, resource));
                    }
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

    private static Diagnostic duplicate(PlanContext context, Address first, Address second, Address resource) {
        return first.equals(second)
                ? Diagnostic.error(
                                "Duplicate host resource", context.describe(second) + " names " + resource + " twice.")
                        .withHint("Remove it from parts.")
                : Diagnostic.error(
                                "Duplicate host resource",
                                first + " and " + context.describe(second) + " both name " + resource + ".")
                        .withHint("Give each host a VM of its own, as in resource = TYPE.NAME[count.index].");
    }

    private static Optional<Diagnostic> checkReplacement(PlanContext context, Address host, BackingVm vm) {
        for (Address resource : vm.resources()) {
            if (context.change(resource) instanceof Change.Replace replace && replace.createBeforeDestroy()) {
                List<Address> sources = sourcesOfCreateBeforeDestroy(context, resource);
                return Optional.of(Diagnostic.error(
                                "Cannot create a host's VM before destroy",
                                context.describe(resource) + " is the machine of " + host
                                        + ", so it must be drained and destroyed before its successor is created. "
                                        + (sources.isEmpty()
                                                ? "It sets create_before_destroy."
                                                : "It inherits create_before_destroy from "
                                                        + Wording.list(
                                                                sources.stream()
                                                                        .map(context::describe)
                                                                        .toList(),
                                                                MAX_LISTED)
                                                        + "."))
                        .withHint(
                                sources.isEmpty()
                                        ? "Remove create_before_destroy from the VM."
                                        : "Remove it there for this apply. Or let that resource, or its provider block, refer to the host instead of the VM, as in "
                                                + host + ".address."));
            }
        }
        if (!(context.change(host) instanceof Change.Replace replace)) {
            return Optional.empty();
        }
        boolean keepsKnownResources = BackingVm.of(replace.before())
                .filter(before -> before.resource().equals(vm.resource()) && !before.isDestroyed(context))
                .isPresent();
        // After a kill, nothing in the state would say that the machine is gone.
        if (vm.isDestroyed(context) && (keepsKnownResources || ChangedDriver.keepsMachine(replace.before()))) {
            return Optional.of(Diagnostic.error(
                            "Cannot replace a machine that is new to its host",
                            "This plan gives " + context.describe(host)
                                    + " a new driver or new parts, and also replaces the resources that they name.")
                    .withHint("Apply the change to the driver block first, and then the one that replaces the VM."));
        }
        Optional<String> name = HostSpec.Stored.of(replace.before()).name();
        boolean isRenamed = name.isPresent()
                && !name.equals(HostSpec.Stored.of(replace.after()).name());
        return keepsKnownResources || ChangedDriver.keepsMachine(replace.before())
                ? Optional.of(Diagnostic.error(
                                "Cannot replace a host without its VM",
                                "This plan replaces " + context.describe(host) + ", but not its machine, "
                                        + vm.resource() + ".")
                        .with(
                                isRenamed
                                        ? NextStep.manual(
                                                "Its name changes. To keep the machine, set name = \"" + name.get()
                                                        + "\" in " + host + ". To replace it, add -replace for the VM.")
                                        : NextStep.skep("apply", "-replace=" + vm.resource())))
                : Optional.empty();
    }

    /** Returns the outermost resources with the setting that depend on a VM. Those in between may only have inherited it. */
    private static List<Address> sourcesOfCreateBeforeDestroy(PlanContext context, Address vm) {
        List<Address> sources = new ArrayList<>();
        Set<Address> heirs = new HashSet<>();
        for (Address resource : context.providerResources()) {
            if (context.lifecycle(resource).createBeforeDestroy()) {
                Set<Address> reached = new HashSet<>();
                addDependencies(context, resource, reached);
                heirs.addAll(reached);
                if (reached.contains(vm)) {
                    sources.add(resource);
                }
            }
        }
        sources.removeAll(heirs);
        return sources;
    }

    private static void addDependencies(PlanContext context, Address resource, Set<Address> reached) {
        for (Address dependency : context.dependencies(resource)) {
            if (Kinds.isFromProvider(dependency.kind()) && reached.add(dependency)) {
                addDependencies(context, dependency, reached);
            }
        }
    }
}
