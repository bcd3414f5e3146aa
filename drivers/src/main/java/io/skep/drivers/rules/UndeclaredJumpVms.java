package io.skep.drivers.rules;

import io.skep.drivers.host.HostSpec;
import io.skep.drivers.warning.HostWarnings;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.HostRoute;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.provider.object.ObjectAddress;
import io.skep.plans.provider.object.ProviderObject;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Reports a plan that replaces or destroys a VM which other hosts use as their jump host, through {@code jump { address
 * = ... }}. skep knows such a jump host only by its address, so it would lose its route to the hosts behind it.
 */
public final class UndeclaredJumpVms implements OrderRule {
    private static final int MAX_LISTED = 3;

    @Override
    public Stage stage() {
        return Stage.PROVIDERS;
    }

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        SortedMap<String, List<Address>> hostsByJump = new TreeMap<>();
        for (Address host : context.addresses(Kinds.HOST)) {
            HostRoute.of(context, host)
                    .jumpAddresses()
                    .forEach(jump -> hostsByJump
                            .computeIfAbsent(jump, _ -> new ArrayList<>())
                            .add(host));
        }
        List<Diagnostic> diagnostics = new ArrayList<>();
        hostsByJump.forEach((jump, hosts) -> {
            for (Address vm : context.providerResources()) {
                if (isDestroyedVmAt(jump, vm, context)) {
                    protect(graph, context, vm, jump, hosts).ifPresent(diagnostics::add);
                }
            }
        });
        return diagnostics;
    }

    private static boolean isDestroyedVmAt(String jump, Address vm, PlanContext context) {
        return context.change(vm).destroys()
                && context.observed(vm) instanceof Observed.Present(Entries _, Entries outputs)
                && ObjectAddress.isVmAt(jump, vm, ProviderObject.attributes(outputs));
    }

    /** Makes the VM wait for the hosts that stop using it, and reports the hosts that would be cut off. */
    private static Optional<Diagnostic> protect(
            StepGraph graph, PlanContext context, Address vm, String jump, List<Address> hosts) {
        List<Address> cutOff = new ArrayList<>();
        for (Address host : hosts) {
            if (stopsUsingJump(graph, context, host, jump, vm)) {
                graph.preferAll(graph.steps(vm), graph.steps(host).getLast());
            } else {
                cutOff.add(host);
            }
        }
        return cutOff.isEmpty() ? Optional.empty() : Optional.of(report(context, vm, jump, cutOff));
    }

    /** Returns whether the plan removes a host, or gives it another route. */
    private static boolean stopsUsingJump(StepGraph graph, PlanContext context, Address host, String jump, Address vm) {
        boolean isRemoved =
                context.change(host) instanceof Change.Delete || context.change(host) instanceof Change.Forget;
        Value route = HostSpec.Stored.of(context.spec(host).orElse(Entries.NONE))
                .access()
                .get("jump");
        boolean isRerouted = context.change(vm) instanceof Change.Delete
                && !graph.steps(host).isEmpty()
                && OpaqueValues.texts(route).noneMatch(jump::equals);
        return isRemoved || isRerouted;
    }

    private static Diagnostic report(PlanContext context, Address vm, String jump, List<Address> hosts) {
        Diagnostic error = Diagnostic.error(
                        "Jump host would be lost",
                        "This plan " + (context.change(vm) instanceof Change.Replace ? "replaces " : "destroys ")
                                + context.describe(vm) + ". It is the jump host at " + jump
                                + ", through which skep reaches "
                                + Wording.list(hosts, MAX_LISTED) + ".")
                .withHint(
                        "To replace it, first apply a host block for it, with driver \"provider\" and no engine, and with"
                                + " jump { host = host.NAME } in the hosts behind it. To remove it, give those hosts another route.");
        return HostWarnings.JUMP_HOST_LOST.insteadOf(
                error, Stream.concat(Stream.of(vm), hosts.stream()).toList());
    }
}
