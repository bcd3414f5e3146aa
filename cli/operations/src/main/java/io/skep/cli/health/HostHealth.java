package io.skep.cli.health;

import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.resource.Reachability;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.problem.Problem;
import io.skep.swarm.health.NodeStatus;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.manager.NodeDocument;
import io.skep.swarm.manager.ObservedNode;
import io.skep.swarm.node.model.ManualDrain;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The condition of a host of the state.
 *
 * @param name the host's {@code name} attribute
 * @param detail why the host is in this condition; may be empty
 * @param node what the managers last reported of its node
 */
public record HostHealth(
        Address address, String name, HostCondition condition, String detail, Optional<NodeStatus> node) {

    private record Verdict(HostCondition condition, String detail) {
        Verdict(HostCondition condition) {
            this(condition, /* detail= */ "");
        }
    }

    static List<HostHealth> judgeAll(HealthInputs inputs) {
        // Match nodes to hosts by node ID. The swarm may have been read with an older state, and its report then names
        // no host for a new node.
        Map<String, NodeStatus> nodes = new HashMap<>();
        inputs.swarm().ifPresent(swarm -> swarm.nodes().forEach(node -> nodes.put(node.id(), node)));
        return inputs.state().resources().keySet().stream()
                .filter(address -> address.is(Kinds.HOST))
                .map(host -> {
                    Optional<NodeStatus> node =
                            inputs.storedOutput(host.node(), "node_id").map(nodes::get);
                    Verdict verdict = judge(
                            inputs, host, node.filter(_ -> inputs.swarmError().isEmpty()));
                    String name = inputs.storedOutput(host, "name").orElse(host.label());
                    String detail = verdict.detail().replaceFirst("^" + Pattern.quote(name + ": "), "");
                    return new HostHealth(host, name, verdict.condition(), detail, node);
                })
                .toList();
    }

    Problem.Subject subject() {
        return Problem.Subject.ofHost(name, address);
    }

    /** Judges a host by its first fault, looking at the machine, then its engine, and then its node. */
    private static Verdict judge(HealthInputs inputs, Address host, Optional<NodeStatus> node) {
        boolean pending = Stream.of(host, host.engine(), host.node()).anyMatch(inputs::isPending);
        if (pending && inputs.isChanging()) {
            return new Verdict(HostCondition.CHANGING);
        }
        return inputs.probe(host)
                .flatMap(HostProbe::unreachable)
                .map(reason -> new Verdict(HostCondition.UNREACHABLE, reason))
                .or(() -> inputs.reachability(host).flatMap(found -> fault(inputs, host, found)))
                .or(() -> nodeFault(inputs, host, node))
                .orElseGet(() -> pending ? new Verdict(HostCondition.UNFINISHED) : working(inputs, host, node));
    }

    /** Returns what is wrong with a host's machine or engine. An engine that the state lacks, or is still creating, has no fault. */
    private static Optional<Verdict> fault(HealthInputs inputs, Address host, Reachability found) {
        Optional<Observed> engine = inputs.observed(host.engine());
        return switch (found) {
            case Reachability.Answering _ -> Optional.empty();
            case Reachability.WithoutEngine _, Reachability.EngineDown _ ->
                engine.map(_ -> new Verdict(HostCondition.ENGINE_STOPPED));
            case Reachability.Unreadable(String reason) ->
                engine.map(_ -> new Verdict(HostCondition.ENGINE_UNREADABLE, reason));
            case Reachability.Silent silence -> Optional.of(new Verdict(HostCondition.UNREACHABLE, silence.reason()));
            case Reachability.Stopped _ -> Optional.of(new Verdict(HostCondition.STOPPED));
            case Reachability.Absent _ -> Optional.of(new Verdict(HostCondition.MISSING));
            case Reachability.Unknown(String reason) ->
                Optional.of(new Verdict(
                        inputs.observed(host).orElseThrow() instanceof Observed.Foreign
                                ? HostCondition.FOREIGN
                                : HostCondition.UNREACHABLE,
                        reason));
            case Reachability.Lost(Reachability before) -> fault(inputs, host, before);
        };
    }

    /**
     * Returns what is wrong with a host's node, from the refresh, the engine's own view and the managers' report.
     *
     * @param node the managers' report; empty if it does not list the node, or is outdated
     */
    private static Optional<Verdict> nodeFault(HealthInputs inputs, Address host, Optional<NodeStatus> node) {
        Optional<Observed> observed = inputs.observed(host.node());
        Optional<Membership> own = observed.flatMap(_ -> inputs.probe(host)).flatMap(HostProbe::membership);
        String error = own.map(membership -> membership.error().strip()).orElse("");
        String detail = error.isEmpty() ? "" : "its engine reports: " + error;
        // A host that was away while the swarm was recovered or restored can return with a leader of its own, and so
        // form a second swarm.
        if (observed.filter(entry -> entry instanceof Observed.Present(Entries values, Entries _)
                        && ObservedNode.of(values).secondSwarm())
                .isPresent()) {
            return Optional.of(
                    new Verdict(HostCondition.SECOND_SWARM, "it is left over from before a recovery or a restore"));
        } else if (observed.filter(entry -> isNot(entry, "joined")).isPresent()
                || own.filter(Membership::isInactive).isPresent()) {
            return Optional.of(new Verdict(HostCondition.LEFT, detail));
        } else if (own.filter(Membership::isLocked).isPresent()) {
            return Optional.of(new Verdict(HostCondition.LOCKED));
        } else if (inputs.swarmError().isPresent()) {
            // While the swarm has no leader, every manager reports an error message. So only an engine whose swarm
            // state is "error" counts as failed.
            return own.filter(membership -> membership.state().equals("error"))
                    .map(_ -> new Verdict(HostCondition.FAILED, error));
        }
        return node.filter(entry -> !entry.isUp() || !error.isEmpty())
                .map(_ -> new Verdict(HostCondition.DOWN, detail));
    }

    private static Verdict working(HealthInputs inputs, Address host, Optional<NodeStatus> node) {
        if (node.isEmpty()) {
            return new Verdict(inputs.observed(host).isPresent() ? HostCondition.RUNNING : HostCondition.UNKNOWN);
        }
        if (inputs.observed(host.node()).filter(HostHealth::isFenced).isPresent()) {
            return new Verdict(HostCondition.FENCED);
        }
        return switch (node.get().availability()) {
            case "drain" ->
                inputs.state()
                        .resource(host.node())
                        .flatMap(stored -> drainedByCommand(stored.outputs()))
                        .orElse(new Verdict(HostCondition.DRAINED));
            case "pause" -> new Verdict(HostCondition.PAUSED);
            default -> new Verdict(HostCondition.READY);
        };
    }

    private static Optional<Verdict> drainedByCommand(Entries node) {
        HostCondition condition =
                ManualDrain.isForStop(node) ? HostCondition.DRAINED_FOR_STOP : HostCondition.DRAINED_MANUALLY;
        return ManualDrain.drainedAt(node).map(at -> new Verdict(condition, "it has taken no tasks since " + at));
    }

    private static boolean isFenced(Observed node) {
        return node instanceof Observed.Present present
                && Values.boolOf(present.values(), NodeDocument.FENCED).orElse(false);
    }

    /** Returns whether a resource is absent, or exists with this boolean attribute set to false. */
    private static boolean isNot(Observed observed, String attribute) {
        return observed instanceof Observed.Absent
                || (observed instanceof Observed.Present present
                        && !Values.boolOf(present.values(), attribute).orElse(true));
    }
}
