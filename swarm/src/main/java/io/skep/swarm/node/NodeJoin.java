package io.skep.swarm.node;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.hook.HookEvent;
import io.skep.plans.hook.Hooks;
import io.skep.plans.hook.OutageSteps;
import io.skep.plans.hook.RunHook;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.manager.Autolock;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.NodeSpec;
import io.skep.swarm.manager.settings.SwarmSpec;
import io.skep.swarm.node.drain.AwaitTasks;
import io.skep.swarm.node.membership.ApplyNodeSettings;
import io.skep.swarm.node.membership.DemoteNode;
import io.skep.swarm.node.membership.JoinNode;
import io.skep.swarm.node.membership.RemoveBrokenJoin;
import io.skep.swarm.node.membership.RenewAddresses;
import io.skep.swarm.node.membership.RotateJoinTokens;
import io.skep.swarm.node.membership.StaleAddress;
import io.skep.swarm.node.membership.UnlockNode;
import io.skep.swarm.node.model.EngineOutage;
import io.skep.swarm.node.model.PreDrainSnapshot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Plans the steps that join a host to the swarm, and the steps that follow the first and the last join of a plan. Has
 * no side effects.
 *
 * @param desired the desired spec
 */
record NodeJoin(Address address, Entries desired, PlanContext context) {

    /** Returns the steps for a node that is not in the state. An interrupted run may already have started its join. */
    List<Step> steps(OutageSteps outageSteps) {
        List<Step> steps = membershipSteps(outageSteps);
        steps.addAll(stepsAfterFirstJoin());
        steps.addAll(stepsAfterLastJoin());
        return steps;
    }

    private List<Step> membershipSteps(OutageSteps outageSteps) {
        List<Step> steps = new ArrayList<>();
        if (mayBeLocked()) {
            steps.add(new UnlockNode(address));
        }
        if (!wasJoinedAsManager() && context.isPending(address)) {
            steps.add(new RemoveBrokenJoin(address));
        }
        steps.addAll(OnlyManagerAddress.stepsBeforeJoin(address, context));
        steps.addAll(wasJoinedAsManager() ? joinAndDemoteSteps() : joinSteps());
        if (needsUpgradeCheck()) {
            steps.addAll(outageSteps.afterReturn(address));
            steps.add(NodeUpdate.upgradeCheck(address, context));
            steps.addAll(Hooks.of(context).steps(HookEvent.AFTER_RETURN, address, RunHook.RESTART));
        }
        return steps;
    }

    private List<Step> joinSteps() {
        List<Step> steps = new ArrayList<>(
                List.of(new JoinNode(address, desired), new ApplyNodeSettings(address, desired, Entries.NONE)));
        boolean replaced = context.change(address) instanceof Change.Replace;
        Hooks hooks = Hooks.of(context);
        steps.addAll(hooks.steps(HookEvent.AFTER_JOIN, address, replaced ? RunHook.REPLACE : RunHook.CREATE));
        AwaitTasks.planFor(address, context).ifPresent(steps::add);
        if (replaced && !NodeSpec.of(desired).isDrained()) {
            steps.addAll(hooks.steps(HookEvent.AFTER_RETURN, address, RunHook.REPLACE));
        }
        return steps;
    }

    private List<Step> joinAndDemoteSteps() {
        List<Step> steps = new ArrayList<>(joinSteps());
        if (!NodeUpdate.isDemotedBeforeEngineChange(address, context)) {
            // The demotion goes between JoinNode and ApplyNodeSettings.
            steps.add(1, new DemoteNode(address, DemoteNode.SWARM_STAYS));
        }
        return steps;
    }

    /**
     * Returns whether the node may need unlocking. If the swarm is not in the state either, its managers were already
     * unlocked for the swarm's creation.
     */
    private boolean mayBeLocked() {
        return Autolock.mayBeEnabled(context)
                && resumedOutputs().isPresent()
                && NodeSpec.of(desired).isManager()
                && !(context.change(Cluster.ADDRESS) instanceof Change.Create);
    }

    /**
     * Returns whether the join must end with {@code CheckUpgraded}. This applies only to a host that an interrupted run
     * has already joined. Such a node is checked if this plan drains it for an engine change, or if an earlier run did.
     */
    private boolean needsUpgradeCheck() {
        return resumedOutputs()
                .filter(outputs -> EngineOutage.isPlanned(context, address)
                        || PreDrainSnapshot.fromOutputs(outputs).isPresent())
                .isPresent();
    }

    /**
     * Returns the outputs of the node that an interrupted run joined, or empty if this plan does not resume such a
     * join.
     */
    private Optional<Entries> resumedOutputs() {
        return context.change(address) instanceof Change.Create create
                        && create.resumed()
                        && context.observed(address) instanceof Observed.Present(Entries _, Entries outputs)
                ? Optional.of(outputs)
                : Optional.empty();
    }

    /** Returns whether an interrupted run joined the host as a manager, although it should now be a worker. */
    private boolean wasJoinedAsManager() {
        return !NodeSpec.of(desired).isManager()
                && context.observed(address) instanceof Observed.Present observed
                && NodeSpec.of(observed.values()).isManager();
    }

    /**
     * Returns the step that fixes a manager's {@link StaleAddress}, if this node joins first.
     *
     * <p>When a swarm's only manager moves to a new address or is restored on another host, its Raft log keeps the old
     * address. To renew the address, the manager must be demoted and promoted again. That needs a second node, so the
     * first node that joins acts as the manager in the meantime.
     */
    private List<Step> stepsAfterFirstJoin() {
        // An interrupted run may have left the address renewal unfinished, so repeat it. It does nothing if no address
        // is stale.
        boolean interrupted = context.isPending(address) && context.observed(address) instanceof Observed.Present;
        return interrupted || joinsFirstAfterManagerMoved() ? List.of(new RenewAddresses(address)) : List.of();
    }

    private boolean joinsFirstAfterManagerMoved() {
        return StaleAddress.planned(context).isPresent() && firstToJoin().equals(Optional.of(address));
    }

    /** Returns the first node that the plan joins. Managers join before workers. */
    private Optional<Address> firstToJoin() {
        return context.desiredAddresses(Kinds.NODE).stream()
                .filter(node -> joins(context, node))
                .min(Comparator.comparing((Address node) ->
                                !NodeSpec.desired(context, node).isManager())
                        .thenComparing(Comparator.naturalOrder()));
    }

    /** Returns the step that rotates the join tokens if this node joins last and the swarm's spec requests it. */
    private List<Step> stepsAfterLastJoin() {
        boolean joinsLast = SwarmSpec.desired(context).rotateAfterJoin().mayBe(true)
                && context.desiredAddresses(Kinds.NODE).tailSet(address).stream()
                        .noneMatch(other -> !other.equals(address) && joins(context, other));
        return joinsLast ? List.of(new RotateJoinTokens(address)) : List.of();
    }

    static boolean joins(PlanContext context, Address node) {
        return context.change(node) instanceof Change.Create || context.change(node) instanceof Change.Replace;
    }
}
