package io.skep.cli.impact;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.plan.PlanIndex;
import io.skep.plans.core.plan.graph.PlannedStep;
import io.skep.plans.effect.Effect;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.RaftQuorum;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.NodeEngine;
import io.skep.swarm.manager.NodeSpec;
import io.skep.swarm.manager.ObservedNode;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How close a plan takes the swarm to losing its quorum, if no manager fails meanwhile.
 *
 * @param step the title of the first step at which the margin is lowest; empty if it never falls below its start
 */
public record QuorumMargin(ManagerCount before, ManagerCount lowest, Optional<String> step) {

    /** The managers at one moment. */
    public record ManagerCount(int managers, int reachable) {

        /** Returns how many more managers may fail before the quorum is lost. Negative if it is lost. */
        public int margin() {
            return RaftQuorum.of(managers).margin(reachable);
        }
    }

    /**
     * Computes the margin by replaying the plan's steps in order. An apply may run steps concurrently, but replaying
     * one order is enough, because the planner never lets steps on different managers overlap. Returns empty if there
     * are no managers yet, or if the plan does not cover all of them.
     */
    static Optional<QuorumMargin> of(PlanIndex index) {
        Set<Address> managers = index.addresses(Kinds.NODE).stream()
                .filter(node -> NodeSpec.of(index.before(node)).isManager())
                .collect(Collectors.toCollection(HashSet::new));
        if (managers.isEmpty() || !coversAllManagers(index)) {
            return Optional.empty();
        }
        Set<Address> down = managers.stream()
                .filter(node -> isDown(index, node) || isStopped(index, node.host()) || isStopped(index, node.engine()))
                .collect(Collectors.toCollection(HashSet::new));
        ManagerCount before = count(managers, down);
        QuorumMargin result = new QuorumMargin(before, before, Optional.empty());
        for (PlannedStep planned : index.plan().steps()) {
            Address address = planned.step().address();
            Optional<Address> interrupted = planned.effects().stream()
                    .filter(Effect.EngineDown.class::isInstance)
                    .map(effect -> effect.subject().node())
                    .findFirst();
            Address node = interrupted.orElse(address).node();
            planned.effects().forEach(effect -> replay(effect, managers, down));
            ManagerCount now = count(managers, down);
            if (now.margin() < result.lowest().margin()) {
                result =
                        new QuorumMargin(before, now, Optional.of(planned.step().title()));
            }
            // A plan may have no step that waits for the node to return. The node then counts as back once the change
            // that took it down is complete.
            boolean changesEngine = interrupted.isPresent() || address.is(Kinds.HOST) || address.is(Kinds.ENGINE);
            if (planned.completesChange() && changesEngine && !isDown(index, node)) {
                down.remove(node);
            }
        }
        return Optional.of(result);
    }

    private static void replay(Effect effect, Set<Address> managers, Set<Address> down) {
        Address node = effect.subject().node();
        switch (effect) {
            case Effect.EngineDown _ -> down.add(node);
            case Effect.JoinsSwarm join -> {
                if (join.manager()) {
                    managers.add(node);
                    down.remove(node);
                }
            }
            case Effect.PromotesNode _ -> managers.add(node);
            case Effect.DemotesNode _ -> managers.remove(node);
            case Effect.UnlocksNode _, Effect.ReturnsNode _ -> down.remove(node);
            case Effect.StartsEngine _, Effect.StartsMachine _, Effect.RestartsIdleMachine _ -> {}
            case Effect.DeletesMachine _, Effect.ReconfiguresHost _, Effect.ClosesPorts _ -> {}
            case Effect.AnnouncesDrain _, Effect.DrainsNode _, Effect.InterruptsNode _ -> {}
            case Effect.EndsMembership _, Effect.UpdatesNode _, Effect.ActivatesNode _ -> {}
            case Effect.StopsTasks _, Effect.InterruptsUsers _, Effect.RemovesObject _ -> {}
            case Effect.UpdatesProviderObject _, Effect.HidesData _, Effect.BacksUp _ -> {}
            case Effect.ExpiresSnapshots _, Effect.RetiresData _, Effect.ReplacesData _ -> {}
            case Effect.ErasesOldCopy _, Effect.ErasesData _ -> {}
        }
    }

    /**
     * Returns whether the plan covers every manager's node, which a plan with {@code -target} may not. The swarm
     * resource depends on the engine of every manager, so its dependencies serve as the list of managers.
     */
    private static boolean coversAllManagers(PlanIndex index) {
        Resource swarm = index.plan().desired().get(Cluster.ADDRESS);
        return swarm != null
                && swarm.dependencies().stream()
                        .filter(dependency -> dependency.is(Kinds.ENGINE))
                        .allMatch(engine -> index.covers(engine.node()));
    }

    /**
     * Returns whether the address is a host or an engine that is stopped before the apply. The apply starts it again.
     */
    private static boolean isStopped(PlanIndex index, Address address) {
        return address.is(Kinds.HOST)
                ? !HostOutputs.of(index.before(address)).ready().orElse(true)
                : address.is(Kinds.ENGINE)
                        && !NodeEngine.of(index.before(address)).running();
    }

    /**
     * Returns whether a node is down for a reason that starting its host or engine does not fix. An unreachable engine
     * does not count if its host is merely stopped.
     */
    private static boolean isDown(PlanIndex index, Address node) {
        return index.wasUnreachable(node)
                || index.wasUnreachable(node.host())
                || (index.wasUnreachable(node.engine()) && !isStopped(index, node.host()))
                || (index.change(node.host()) instanceof Change.Create create && !create.resumed())
                || !ObservedNode.of(index.before(node)).isWorking();
    }

    private static ManagerCount count(Set<Address> managers, Set<Address> down) {
        return new ManagerCount(managers.size(), (int)
                managers.stream().filter(node -> !down.contains(node)).count());
    }
}
