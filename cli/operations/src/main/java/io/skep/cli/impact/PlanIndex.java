package io.skep.cli.impact;

import io.skep.plans.core.diff.ObservedFingerprint;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.DeposedStep;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlannedStep;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.setting.ChangeSetting;
import io.skep.swarm.manager.NodeSpec;
import io.skep.swarm.node.model.EngineOutage;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Looks up what a plan says about a resource. As a context, it knows only the resources that the plan covers. */
final class PlanIndex implements PlanContext {

    private static final String UNREACHABLE =
            ObservedFingerprint.of(new Observed.Unreachable(""), new SecretDigest(""));

    private final Plan plan;
    private final Map<Address, Change> changes = new HashMap<>();

    PlanIndex(Plan plan) {
        this.plan = plan;
        plan.changes().forEach(change -> changes.put(change.address(), change));
    }

    Plan plan() {
        return plan;
    }

    @Override
    public SortedSet<Address> addresses(String kind) {
        return plan.changes().stream()
                .map(Change::address)
                .filter(address -> address.kind().equals(kind))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns whether the plan covers a resource. A targeted plan covers only some. */
    boolean covers(Address address) {
        return changes.containsKey(address);
    }

    @Override
    public Change change(Address address) {
        return changes.getOrDefault(address, new Change.NoOp(address));
    }

    /** Returns the attributes of a resource before the apply, or none if the plan does not know them. */
    Entries before(Address address) {
        return switch (change(address)) {
            case Change.Update update -> update.before();
            case Change.Replace replace -> replace.before();
            case Change.Delete delete -> delete.before();
            case Change.NoOp _ ->
                Optional.ofNullable(plan.desired().get(address))
                        .map(Resource::spec)
                        .orElse(Entries.NONE);
            case Change.Create _, Change.Forget _ -> Entries.NONE;
        };
    }

    boolean wasUnreachable(Address address) {
        return UNREACHABLE.equals(plan.fingerprints().get(address));
    }

    /** Returns whether the change to this host or engine stops a running engine for a while. */
    boolean interruptsEngine(Address address) {
        Change change = change(address);
        return EngineOutage.describe(change).isPresent()
                || (address.is(Kinds.ENGINE)
                        && change instanceof Change.Replace
                        && !(change(address.host()) instanceof Change.Replace));
    }

    @Override
    public SortedSet<Address> desiredAddresses(String kind) {
        return addresses(kind).stream()
                .filter(address -> plan.desired().containsKey(address))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    public Optional<Entries> spec(Address address) {
        return Optional.ofNullable(plan.desired().get(address)).map(Resource::spec);
    }

    @Override
    public Observed observed(Address address) {
        Entries before = before(address);
        return before.entries().isEmpty() ? new Observed.Absent() : new Observed.Present(before, Entries.NONE);
    }

    /** Returns the step itself, or the one that it wraps if it destroys a deposed instance. */
    static Step unwrap(PlannedStep planned) {
        return planned.step() instanceof DeposedStep deposed ? deposed.step() : planned.step();
    }

    /** Returns the host whose engine a step interrupts by way of a unit, with no change of the engine. */
    static Optional<Address> interruptedBy(PlannedStep planned) {
        return unwrap(planned) instanceof ChangeSetting setting && setting.skipsDrain()
                ? Optional.of(setting.target())
                : Optional.empty();
    }

    static boolean isManager(Entries node) {
        return NodeSpec.of(node).isManager();
    }
}
