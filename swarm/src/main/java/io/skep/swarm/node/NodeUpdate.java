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
import io.skep.swarm.engineapi.document.OwnerLabels;
import io.skep.swarm.manager.Autolock;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.NodeDocument;
import io.skep.swarm.manager.NodeSpec;
import io.skep.swarm.manager.settings.SwarmSpec;
import io.skep.swarm.node.drain.CheckUpgraded;
import io.skep.swarm.node.drain.DrainForUpgrade;
import io.skep.swarm.node.membership.ApplyNodeSettings;
import io.skep.swarm.node.membership.CheckUnlockKey;
import io.skep.swarm.node.membership.DemoteNode;
import io.skep.swarm.node.membership.IdentifyNode;
import io.skep.swarm.node.membership.PromoteNode;
import io.skep.swarm.node.membership.UnfenceNode;
import io.skep.swarm.node.membership.UnlockNode;
import io.skep.swarm.node.model.EngineOutage;
import io.skep.swarm.node.model.PreDrainSnapshot;
import java.util.ArrayList;
import java.util.List;

/**
 * Plans the steps that update an existing node, and the steps around an {@link EngineOutage}: the node's tasks move
 * elsewhere first, and the node is checked once it accepts tasks again. Has no side effects.
 */
record NodeUpdate(Change.Update change, PlanContext context) {

    /**
     * Returns whether a manager that becomes a worker is demoted before its engine is changed. If the swarm itself is
     * not in the state, no other manager can exist by then, so the demotion comes later.
     */
    static boolean isDemotedBeforeEngineChange(Address address, PlanContext context) {
        return !(context.change(address.engine()) instanceof Change.NoOp)
                && !(context.change(Cluster.ADDRESS) instanceof Change.Create);
    }

    /** Returns the steps that run before one of the node's dependencies is changed. */
    List<Step> stepsBefore(Change dependency, OutageSteps outageSteps) {
        Address address = change.address();
        boolean notInState = context.change(address) instanceof Change.Create;
        if (dependency.address().equals(Cluster.ADDRESS)) {
            // An earlier run initialized the swarm but did not store it. Its managers must be unlocked before its
            // creation can resume.
            return dependency instanceof Change.Create && locksOnRestart()
                    ? List.of(new UnlockNode(address))
                    : List.of();
        }
        List<Step> steps = new ArrayList<>();
        if (dependency.address().is(Kinds.ENGINE)) {
            // Once the node is a worker, its engine can restart without affecting the quorum.
            if (isDemotion()) {
                if (isDemotedBeforeEngineChange(address, context)) {
                    steps.add(new DemoteNode(address, DemoteNode.SWARM_STAYS));
                }
            } else if (notInState && NodeSpec.of(change.before()).isManager()) {
                // Store this manager's node ID now. Other managers may be removed before this engine changes, and those
                // requests must go through this one.
                steps.add(new IdentifyNode(address));
            }
        }
        if (startsOutage(dependency)) {
            steps.addAll(outage(outageSteps)
                    .beforeDrain(
                            locksOnRestart(),
                            /* reboots= */ dependency.address().is(Kinds.HOST)));
            if (context.reachability(address.host()).isStopped()) {
                // A stopped host has no tasks to prepare for the drain, and may not have started by then.
                steps.removeIf(RunHook.class::isInstance);
            }
            steps.add(new DrainForUpgrade(
                    address, SwarmSpec.desired(context).upgrade().surge()));
        } else if (reloadsWithAutolock(dependency)) {
            // If the engine fails to reload its new settings, it is restarted, which locks a manager.
            steps.addAll(unlockKeyCheck());
        }
        return steps;
    }

    /**
     * Returns whether a running engine is changed without an outage, in a swarm where autolock is enabled or
     * configured.
     */
    private boolean reloadsWithAutolock(Change dependency) {
        return EngineOutage.updatesRunningEngine(dependency)
                && EngineOutage.mayRestart(dependency)
                && !EngineOutage.isPlanned(context, change.address())
                && (Autolock.isEnabled(context) || NodeDocument.mayBeLocked(change.after()));
    }

    private List<Step> unlockKeyCheck() {
        return locksOnRestart() ? List.of(new CheckUnlockKey(change.address())) : List.of();
    }

    /**
     * Returns whether this dependency's change starts an outage. If the changes of both the host and the engine cause
     * one, only the host's change counts, because it comes first. The node is then drained only once.
     */
    private boolean startsOutage(Change dependency) {
        return EngineOutage.describe(dependency).isPresent()
                && (dependency.address().is(Kinds.HOST)
                        || EngineOutage.describe(context.change(change.address().host()))
                                .isEmpty());
    }

    /** Returns the steps of the update itself. */
    List<Step> steps(OutageSteps outageSteps) {
        Address address = change.address();
        Entries after = change.after();
        List<Step> steps = new ArrayList<>();
        if (mayBeLocked()) {
            steps.add(new UnlockNode(address));
        }
        if (hasDifference(NodeDocument.FENCED)) {
            steps.add(new UnfenceNode(address));
        }
        steps.addAll(OnlyManagerAddress.updateSteps(change, context));
        if (needsEngineCheck()) {
            steps.addAll(outageSteps.checks(address));
        }
        NodeSpec before = NodeSpec.of(change.before());
        if (NodeSpec.of(after).isManager() && before.role().is(NodeSpec.WORKER)) {
            steps.add(new PromoteNode(address));
        } else if (isDemotion() && !isDemotedBeforeEngineChange(address, context)) {
            steps.add(new DemoteNode(address, DemoteNode.SWARM_STAYS));
        }
        if (NodeSpec.of(after).isDrained() && !before.isDrained()) {
            steps.addAll(hooks(HookEvent.BEFORE_DRAIN, RunHook.AVAILABILITY));
        }
        steps.add(new ApplyNodeSettings(address, after, OwnerLabels.removedLabels(change.differences())));
        if (needsUpgradeCheck() || mayOweReturnHooks()) {
            steps.addAll(outage(outageSteps)
                    .afterReturn(
                            upgradeCheck(address, context), NodeSpec.of(after).isDrained()));
        } else if (before.isDrained()) {
            steps.addAll(returnHooks(RunHook.AVAILABILITY));
        }
        return steps;
    }

    private NodeOutage outage(OutageSteps outageSteps) {
        return new NodeOutage(change.address(), Hooks.of(context), RunHook.RESTART, outageSteps);
    }

    private List<Step> hooks(HookEvent event, String reason) {
        return Hooks.of(context).steps(event, change.address(), reason);
    }

    private List<Step> returnHooks(String reason) {
        return NodeSpec.of(change.after()).isDrained() ? List.of() : hooks(HookEvent.AFTER_RETURN, reason);
    }

    /**
     * Returns whether an interrupted run may have stopped before the node's {@code after_return} hooks had finished.
     * The update then repeats the node's check and those hooks. The check also makes the other nodes wait for this one.
     */
    private boolean mayOweReturnHooks() {
        return context.isPending(change.address())
                && !returnHooks(RunHook.RESTART).isEmpty();
    }

    /** Returns the step that checks the node at the end of an outage. */
    static Step upgradeCheck(Address address, PlanContext context) {
        return new CheckUpgraded(address, SwarmSpec.desired(context).upgrade().observe());
    }

    /**
     * Returns whether the update must end with {@link CheckUpgraded}. It must if this plan causes an outage of the
     * node's engine, or if an earlier run drained the node and stopped before the check.
     *
     * <p>Such a run leaves a {@link PreDrainSnapshot} in the node's outputs. If the node could not be refreshed, any
     * unfinished change of the node is assumed to be such a run.
     */
    private boolean needsUpgradeCheck() {
        Address address = change.address();
        return EngineOutage.isPlanned(context, address)
                || (context.observed(address) instanceof Observed.Present(Entries _, Entries outputs)
                        ? PreDrainSnapshot.fromOutputs(outputs).isPresent()
                        : context.isPending(address));
    }

    /**
     * Returns whether the node's steps must also check the engine. If the plan restarts the engine itself, the engine's
     * own steps check it. No such steps exist if the driver reboots the host, or if the outage belongs to an
     * interrupted run.
     */
    private boolean needsEngineCheck() {
        Address address = change.address();
        return EngineOutage.describe(context.change(address.host())).isPresent()
                || (needsUpgradeCheck() && !EngineOutage.isPlanned(context, address));
    }

    /** Returns whether the node is locked, or may be after its engine or host has been changed. */
    private boolean mayBeLocked() {
        return hasDifference(NodeDocument.LOCKED)
                || (locksOnRestart() && (hasDifference(Kinds.ENGINE) || hasDifference(Kinds.HOST)));
    }

    /** Returns whether the node is a manager of an autolocked swarm at the time its engine is changed. */
    private boolean locksOnRestart() {
        return Autolock.mayBeEnabled(context)
                && NodeSpec.of(change.before()).isManager()
                && !(isDemotion() && isDemotedBeforeEngineChange(change.address(), context));
    }

    private boolean isDemotion() {
        return NodeSpec.of(change.before()).isManager()
                && !NodeSpec.of(change.after()).isManager();
    }

    private boolean hasDifference(String path) {
        return change.differences().stream()
                .anyMatch(difference -> difference.path().equals(path));
    }
}
