package io.skep.plans.core.deferral;

import io.skep.plans.core.diff.PlanInputs;
import io.skep.plans.core.model.Capabilities.OnHosts;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.LockedOutException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.resource.Reachability;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.warning.PlanWarnings;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The hosts that did not answer a plan's refresh, and what the plan assumes about them. Has no side effects. */
public final class SilentHosts {
    private static final Address SWARM = Address.of(Kinds.SWARM, "cluster");

    private final PlanInputs inputs;
    private final List<Address> hosts;

    public SilentHosts(PlanInputs inputs) {
        this.inputs = inputs;
        this.hosts = Address.ofKind(inputs.state().resources(), Kinds.HOST).keySet().stream()
                .filter(host -> inputs.reachability(host).isSilent())
                .toList();
    }

    /** Returns all silent hosts. */
    public List<Address> all() {
        return hosts;
    }

    /** Returns the silent hosts whose machines the given changes neither create, replace nor remove. */
    public List<Address> remaining(Function<Address, Change> changes) {
        return hosts.stream()
                .filter(host ->
                        changes.apply(host) instanceof Change.NoOp || changes.apply(host) instanceof Change.Update)
                .toList();
    }

    /** Returns whether the plan works around silent hosts. It cannot if the managers have no quorum. */
    public boolean canBeWorkedAround() {
        return !hosts.isEmpty()
                && inputs.options().usesTopology()
                && !(inputs.observations().of(SWARM) instanceof Observed.Unreachable);
    }

    /**
     * Returns the values that the state has for a resource, if it could not be read because its host is silent. Returns
     * empty for any other resource.
     *
     * @param spec the desired spec, as far as it is resolved
     */
    public Optional<Observed.Present> recorded(Address address, Entries spec) {
        if (!(canBeWorkedAround() || isVolumeOnLostHost(address))
                || !(isOnSilentHost(address, spec) || isStoppedAndLost(address))) {
            return Optional.empty();
        }
        return inputs.stored(address)
                .map(stored -> new Observed.Present(
                        inputs.maskedStoredSpec(address).with(ResourceState.DECLARED_BY, Value.NOTHING),
                        stored.outputs()));
    }

    /** No apply starts such a machine, so the plan must not find that it differs from the state. */
    private boolean isStoppedAndLost(Address address) {
        return hosts.contains(address) && inputs.reachability(address).isStopped();
    }

    /** Such a volume is restored even if its host was the only manager, whose successor starts a new swarm. */
    private boolean isVolumeOnLostHost(Address address) {
        return address.is(Kinds.VOLUME)
                && OnHosts.hostsOf(inputs.types().of(address), address, inputs.storedSpec(address)).stream()
                        .anyMatch(inputs.options().lostHosts()::contains);
    }

    private boolean isOnSilentHost(Address address, Entries spec) {
        if (address.is(Kinds.HOST) || !(inputs.observations().of(address) instanceof Observed.Unreachable)) {
            return false;
        }
        ResourceType type = inputs.types().of(address);
        return Stream.concat(inputs.stored(address).map(ResourceState::spec).stream(), Stream.of(spec))
                .flatMap(either -> OnHosts.hostsOf(type, address, either).stream())
                .anyMatch(hosts::contains);
    }

    /** Returns the hazard of a silent host that stays in the topology. */
    public Diagnostic hazard(Address host) {
        String reason = inputs.observations().reachability(host) instanceof Reachability.Silent silence
                ? silence.reason()
                : "its machine is stopped";
        String hint = "When " + host.label() + " answers again, run `skep apply`.";
        if (inputs.reachability(host).isLockedOut()) {
            hint = LockedOutException.ADVICE + " " + hint;
        } else if (!inputs.reachability(host).isLost()) {
            hint += " If it is lost for good, `skep status` shows how to go on with "
                    + Command.quote(PlanOptions.lostOption(host)) + ".";
        }
        return PlanWarnings.HOST_SILENT
                .about(
                        host,
                        host + " does not answer (" + reason + "). This plan assumes that it is as the state"
                                + " has it, and defers the changes that need it.")
                .withHint(hint);
    }
}
