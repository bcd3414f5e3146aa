package io.skep.swarm.node;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.manager.Autolock;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.node.membership.ApplyNodeSettings;
import io.skep.swarm.node.membership.DemoteNode;
import io.skep.swarm.node.membership.JoinNode;
import io.skep.swarm.node.membership.RemoveBrokenJoin;
import io.skep.swarm.node.membership.RenewAddresses;
import io.skep.swarm.node.membership.RotateJoinTokens;
import io.skep.swarm.node.membership.UnlockNode;
import io.skep.swarm.node.model.EngineOutage;
import io.skep.swarm.node.model.NodeDocument;
import io.skep.swarm.node.model.PreDrainSnapshot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The acts that make a host a node, and what follows the first and the last join of a plan. Pure.
 *
 * @param after the wanted spec
 */
record NodeJoin(Address address, Entries after, PlanContext planned) {

    /** Of a node that is not recorded, which may have been begun. */
    List<Step> steps() {
        List<Step> steps = completed();
        steps.addAll(afterFirst());
        steps.addAll(afterLast());
        return steps;
    }

    private List<Step> completed() {
        List<Step> steps = new ArrayList<>();
        if (mayBeLocked()) {
            steps.add(new UnlockNode(address));
        }
        if (!begunAsManager() && planned.begun(address)) {
            steps.add(new RemoveBrokenJoin(address));
        }
        steps.addAll(begunAsManager() ? asWorker() : joined());
        if (isChecked()) {
            steps.add(NodeUpdate.check(address, planned));
        }
        return steps;
    }

    /** Of a node whose former membership ends before. */
    List<Step> anew() {
        List<Step> steps = new ArrayList<>(joined());
        steps.addAll(afterLast());
        return steps;
    }

    private List<Step> joined() {
        return List.of(new JoinNode(address, after), new ApplyNodeSettings(address, after, Entries.NONE));
    }

    private List<Step> asWorker() {
        List<Step> steps = new ArrayList<>(joined());
        if (!NodeUpdate.demotedBefore(address, planned)) {
            steps.add(1, new DemoteNode(address, DemoteNode.SWARM_STAYS));
        }
        return steps;
    }

    /** Where the swarm is not recorded either, its managers were unlocked for that. */
    private boolean mayBeLocked() {
        return Autolock.mayBeOn(planned)
                && found().isPresent()
                && NodeType.manager(after)
                && !(planned.change(Cluster.ADDRESS) instanceof Change.Create);
    }

    /** Whether it is a node already, and is drained for its engine by this run or was by an earlier one. */
    private boolean isChecked() {
        return found().filter(outputs ->
                        EngineOutage.comes(planned, address) || PreDrainSnapshot.in(outputs).isPresent())
                .isPresent();
    }

    /** The outputs of the node that an earlier run made of the host; empty where there is none, or it does not stay. */
    private Optional<Entries> found() {
        return planned.change(address) instanceof Change.Create create
                        && create.resumed()
                        && planned.seen(address) instanceof Observed.Present(Entries _, Entries outputs)
                ? Optional.of(outputs)
                : Optional.empty();
    }

    /** Whether a run that was broken off made it a manager, where it is now to be a worker. */
    private boolean begunAsManager() {
        return !NodeType.manager(after)
                && planned.seen(address) instanceof Observed.Present seen
                && NodeType.manager(seen.values());
    }

    /**
     * The first one that joins stands in for a manager that tells a former address, while that becomes one anew; only who goes on alone from a
     * backup is such a manager.
     */
    private List<Step> afterFirst() {
        // What an earlier run broke off may have been this; it has nothing to do where it was not.
        boolean brokenOff = planned.begun(address) && planned.seen(address) instanceof Observed.Present;
        return brokenOff || (tellsFormerAddress() && firstToJoin().equals(Optional.of(address)))
                ? List.of(new RenewAddresses(address))
                : List.of();
    }

    private boolean tellsFormerAddress() {
        return Cluster.begunOn(planned)
                .map(host -> planned.seen(host.as("node")))
                .filter(seen -> seen instanceof Observed.Present(Entries values, var _)
                        && Values.textOf(values, NodeDocument.FORMER_ADDRESS).isPresent())
                .isPresent();
    }

    /** Managers come before workers. */
    private Optional<Address> firstToJoin() {
        return planned.wanted("node").stream()
                .filter(node -> planned.change(node) instanceof Change.Create)
                .min(Comparator.comparing((Address node) ->
                                planned.spec(node).filter(NodeType::manager).isEmpty())
                        .thenComparing(Comparator.naturalOrder()));
    }

    /** The last one that joins makes the tokens anew, where the swarm's spec asks for it. */
    private List<Step> afterLast() {
        boolean asked = planned.spec(Cluster.ADDRESS)
                .flatMap(swarm -> Values.boolOf(swarm, "rotate_after_join"))
                .orElse(false);
        boolean last = asked
                && planned.wanted("node").tailSet(address).stream()
                        .filter(other -> !other.equals(address))
                        .map(planned::change)
                        .noneMatch(change -> change instanceof Change.Create || change instanceof Change.Replace);
        return last ? List.of(new RotateJoinTokens(address)) : List.of();
    }
}
