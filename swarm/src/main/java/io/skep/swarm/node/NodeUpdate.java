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
 * The acts that change a node that is there, and those around an {@link EngineOutage} of its engine: its tasks run elsewhere before, and it is checked
 * once it takes tasks again. Pure.
 */
record NodeUpdate(Change.Update change, PlanContext planned) {

    /**
     * Whether a manager that is to be a worker becomes one before its engine is changed; where the swarm itself was not recorded no other manager
     * can be there by then.
     */
    static boolean demotedBefore(Address address, PlanContext planned) {
        return !(planned.change(address.as(EngineOutage.ENGINE)) instanceof Change.NoOp)
                && !(planned.change(Cluster.ADDRESS) instanceof Change.Create);
    }

    /** The acts that come before something that the node needs is changed. */
    List<Step> before(Change need) {
        Address address = change.address();
        boolean unrecorded = planned.change(address) instanceof Change.Create;
        if (need.address().equals(Cluster.ADDRESS)) {
            // A swarm that was begun and not recorded is finished through its managers.
            return need instanceof Change.Create && locksAtStart() ? List.of(new UnlockNode(address)) : List.of();
        }
        List<Step> steps = new ArrayList<>();
        if (need.address().kind().equals(EngineOutage.ENGINE)) {
            // As a worker its engine may restart without being missed by the managers.
            if (demotes()) {
                if (demotedBefore(address, planned)) {
                    steps.add(new DemoteNode(address, DemoteNode.SWARM_STAYS));
                }
            } else if (unrecorded && NodeType.manager(change.before())) {
                // Others may have to go before its engine can be changed, and then it is the one that is asked.
                steps.add(new IdentifyNode(address));
            }
        }
        if (begins(need)) {
            steps.add(new SnapshotServices(address));
            steps.addAll(keyChecked());
            steps.add(new DrainForUpgrade(address, UpgradePolicy.of(planned).surge()));
        } else if (reloads(need)) {
            // An engine that does not take new settings while it runs is restarted after all.
            steps.addAll(keyChecked());
        }
        return steps;
    }

    /** Whether an engine that runs is changed without an outage, in a swarm that is autolocked or was asked to be. */
    private boolean reloads(Change need) {
        return EngineOutage.runs(need)
                && !EngineOutage.comes(planned, change.address())
                && (Autolock.isOn(planned) || NodeDocument.mayBeLocked(change.after()));
    }

    private List<Step> keyChecked() {
        return locksAtStart() ? List.of(new CheckUnlockKey(change.address())) : List.of();
    }

    /** Whether an outage begins with the change of this need: where host and engine are changed, the host comes first. */
    private boolean begins(Change need) {
        return EngineOutage.of(need).isPresent()
                && (need.address().kind().equals(EngineOutage.HOST)
                        || EngineOutage.of(planned.change(change.address().as(EngineOutage.HOST)))
                                .isEmpty());
    }

    /**
     * The steps of the change itself.
     *
     * @param engineChecks prove that its engine works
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

    /** The last act of an outage. */
    static Step check(Address address, PlanContext planned) {
        return new CheckUpgraded(address, UpgradePolicy.of(planned).observe());
    }

    /** Whether its engine goes, or an earlier run drained it for that and did not come to the check; where the node cannot tell, it may be so. */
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

    /** Whether it is locked, or may be once its engine or host has been changed. */
    private boolean mayBeLocked() {
        return differs(NodeDocument.LOCKED) || (locksAtStart() && (differs(EngineOutage.ENGINE) || differs(EngineOutage.HOST)));
    }

    /** Whether it is a manager of an autolocked swarm while its engine is changed. */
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
