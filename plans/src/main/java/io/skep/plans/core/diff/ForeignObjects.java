package io.skep.plans.core.diff;

import io.skep.plans.core.model.Capabilities.Naming;
import io.skep.plans.core.model.Resource;
import io.skep.plans.failure.NextStep;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Optional;

/** Explains why a resource cannot be created while an object that the state does not have under its address is in the way. */
public record ForeignObjects(PlanInputs inputs) {
    /**
     * The first step if the object may be one of a lost state. It is no plain command, because skep cannot tell a lost state
     * from one on another machine, and two states must not manage the same objects.
     */
    public static final NextStep RECOVER_IF_LOST =
            NextStep.manual("If this topology's state is lost, rebuild it with `skep recover`.");

    /** The step for a state that is not lost. */
    public static final NextStep SHARE_IF_ELSEWHERE = NextStep.manual(
            "If another directory or machine has this topology's state, share that state (docs/guides/state.md).");

    private static final List<NextStep> USUAL_STEPS = List.of(
            RECOVER_IF_LOST,
            SHARE_IF_ELSEWHERE,
            NextStep.manual(
                    "Otherwise, manage it with `skep import` or `skep adopt`, or rename it in the topology. `skep orphans` lists the hosts of other states."));

    public Diagnostic error(Resource resource, Entries spec, Observed.Foreign foreign) {
        Address address = resource.address();
        return formerAddressError(address, spec)
                .orElseGet(() -> Diagnostic.error(
                                "Resource already exists",
                                address + " (" + resource.location()
                                        + ") already exists and is not managed by this state: " + foreign.reason()
                                        + ".")
                        .with(foreign.nextSteps().isEmpty() ? USUAL_STEPS : foreign.nextSteps()));
    }

    /**
     * Returns an error if the object that already exists is skep's own, stored under an address that the topology no
     * longer declares. That happens when the user renames a block without adding a {@code moved} block.
     */
    private Optional<Diagnostic> formerAddressError(Address address, Entries spec) {
        return inputs.state().resources().values().stream()
                .filter(stored -> stored.address().kind().equals(address.kind())
                        && inputs.desired(stored.address()).isEmpty()
                        && objectName(stored.address(), stored.spec()).equals(objectName(address, spec)))
                .findFirst()
                .map(stored -> {
                    Address former = stored.address();
                    return Diagnostic.error(
                                    "Resource has a new address",
                                    address + " has the same name as " + former
                                            + ", which is in the state but no longer in the topology.")
                            .with(List.of(NextStep.manual(Naming.of(
                                            inputs.types().of(address))
                                    .moveRestriction(former, address, stored.spec())
                                    .map(reason -> "It cannot be moved, because " + reason
                                            + ". To keep it, declare it as " + former + " again. To replace it, give "
                                            + address + " another name.")
                                    .orElse("To keep it, add the block moved { from = " + former.reference() + "  to = "
                                            + address.reference() + " }."))));
                });
    }

    private static String objectName(Address address, Entries spec) {
        return Values.textOf(spec, "name").orElseGet(address::dashedName);
    }
}
