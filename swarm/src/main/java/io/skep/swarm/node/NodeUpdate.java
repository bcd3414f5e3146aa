package io.skep.swarm.node;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.cluster.UpgradePolicy;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.manager.Autolock;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.node.drain.CheckUpgraded;
import io.skep.swarm.node.drain.DrainForUpgrade;
import io.skep.swarm.node.drain.SnapshotServices;
import io.skep.swarm.node.membership.ApplyNodeSettings;
import io.skep.swarm.node.membership.CheckUnlockKey;
import io.skep.swarm.node.membership.DemoteNode;
import io.skep.swarm.node.membership.IdentifyNode;
import io.skep.swarm.node.membership.PromoteNode;
import io.skep.swarm.node.membership.UnlockNode;
import io.skep.swarm.node.model.EngineOutage;
import io.skep.swarm.node.model.NodeDocument;
import io.skep.swarm.node.model.PreDrainSnapshot;
import java.util.ArrayList;
import java.util.List;

/**
 * Plans the steps that update an existing node, and the steps around an {@link EngineOutage}: the node's tasks move
 * elsewhere first, and the node is checked once it accepts tasks again. Has no side effects.
 */
record NodeUpdate(Change.Update change, PlanContext planned) {

    /**
     * Returns whether a manager that becomes a worker is demoted before its engine is changed. If the swarm itself is
     * not in the state, no other manager can exist by then, so the demotion comes later.
     */
    static boolean demotedBefore(Address address, PlanContext planned) {
        return !(planned.change(address.as(EngineOutage.ENGINE)) instanceof Change.NoOp)
                && !(planned.change(Cluster.ADDRESS) instanceof Change.Create);
    }

    /** Returns the steps that run before one of the node's dependencies is changed. */
    List<Step> before(Change need) {
        Address address = change.address();
        boolean unrecorded = planned.change(address) instanceof Change.Create;
        if (need.address().equals(Cluster.ADDRESS)) {
            // A swarm that was initialized but not stored is completed through its managers.
            return need instanceof Change.Create && locksAtStart() ? List.of(new UnlockNode(address)) : List.of();
        }
        List<Step> steps = new ArrayList<>();
        if (need.address().kind().equals(EngineOutage.ENGINE)) {
            // Once the node is a worker, its engine can restart without affecting the quorum.
            if (demotes()) {
                if (demotedBefore(address, planned)) {
                    steps.add(new DemoteNode(address, DemoteNode.SWARM_STAYS));
                }
            } else if (unrecorded && NodeType.manager(change.before())) {
                // Other managers may have to be removed before this engine is changed, and then requests go to this
                // one.
                steps.add(new IdentifyNode(address));
            }
        }
        if (begins(need)) {
            steps.add(new SnapshotServices(address));
            steps.addAll(keyChecked());
            steps.add(new DrainForUpgrade(address, UpgradePolicy.of(planned).surge()));
        } else if (reloads(need)) {
            // An engine that fails to reload its new settings is restarted after all.
            steps.addAll(keyChecked());
        }
        return steps;
    }

    /**
     * Returns whether a running engine is changed without an outage, in a swarm where autolock is enabled or
     * configured.
     */
    private boolean reloads(Change need) {
        return EngineOutage.runs(need)
                && !EngineOutage.comes(planned, change.address())
                && (Autolock.isOn(planned) || NodeDocument.mayBeLocked(change.after()));
    }

    private List<Step> keyChecked() {
        return locksAtStart() ? List.of(new CheckUnlockKey(change.address())) : List.of();
    }

    /**
     * Returns whether this dependency's change starts an outage. If both the host and the engine change, the host comes
     * first.
     */
    private boolean begins(Change need) {
        return EngineOutage.of(need).isPresent()
                && (need.address().kind().equals(EngineOutage.HOST)
                        || EngineOutage.of(planned.change(change.address().as(EngineOutage.HOST)))
                                .isEmpty());
    }

    /**
     * Returns the steps of the update itself.
     *
     * @param engineChecks the steps that prove that the node's engine works
     */
    List<Step> steps(List<Step> engineChecks) {
        Address address = change.address();
        Entries after = change.after();
        List<Step> steps = new ArrayList<>();
        if (mayBeLocked()) {
            steps.add(new UnlockNode(address));
        }
        if (needsEngineCheck()) {
            steps.addAll(engineChecks);
        }
        String role = Values.textOf(after, "role").orElse("");
        if (role.equals(NodeDocument.MANAGER)
                && !Values.textOf(change.before(), "role").orElse(role).equals(role)) {
            steps.add(new PromoteNode(address));
        } else if (demotes() && !demotedBefore(address, planned)) {
            steps.add(new DemoteNode(address, DemoteNode.SWARM_STAYS));
        }
        steps.add(new ApplyNodeSettings(address, after, OwnerLabels.dropped(change.differences())));
        if (isChecked()) {
            steps.add(check(address, planned));
        }
        return steps;
    }

    /** Returns the last step of an outage. */
    static Step check(Address address, PlanContext planned) {
        return new CheckUpgraded(address, UpgradePolicy.of(planned).observe());
    }

    /**
     * Returns whether the node must be checked: its engine has an outage, or an earlier run drained it for one and did
     * not reach the check. If the node could not be refreshed, any unfinished change counts.
     */
    private boolean isChecked() {
        Address address = change.address();
        return EngineOutage.comes(planned, address)
                || (planned.seen(address) instanceof Observed.Present(Entries _, Entries outputs)
                        ? PreDrainSnapshot.in(outputs).isPresent()
                        : planned.begun(address));
    }

    /** An engine that the plan restarts is checked by its own steps. That does not cover a reboot by the driver, in this run or an unfinished one. */
    private boolean needsEngineCheck() {
        Address address = change.address();
        return EngineOutage.of(planned.change(address.as(EngineOutage.HOST))).isPresent()
                || (isChecked() && !EngineOutage.comes(planned, address));
    }

    /** Returns whether the node is locked, or may be after its engine or host has been changed. */
    private boolean mayBeLocked() {
        return differs(NodeDocument.LOCKED) || (locksAtStart() && (differs(EngineOutage.ENGINE) || differs(EngineOutage.HOST)));
    }

    /** Returns whether the node is a manager of an autolocked swarm at the time its engine is changed. */
    private boolean locksAtStart() {
        return Autolock.mayBeOn(planned)
                && NodeType.manager(change.before())
                && !(demotes() && demotedBefore(change.address(), planned));
    }

    private boolean demotes() {
        return NodeType.manager(change.before()) && !NodeType.manager(change.after());
    }

    private boolean differs(String path) {
        return change.differences().stream().anyMatch(each -> each.path().equals(path));
    }
}
