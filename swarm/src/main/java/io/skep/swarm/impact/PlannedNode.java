package io.skep.swarm.impact;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.effect.DrainPurpose;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.PlanEffects;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.ServerSurvey;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.manager.NodeOutputs;
import io.skep.swarm.manager.NodeSpec;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.service.placement.NodeAttributes;
import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.placement.SwarmSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A node before and after a plan, as documents of the Engine API that a {@link Placement} can evaluate.
 *
 * @param before empty if the node joins
 * @param after empty if the node leaves
 * @param hostDestroyed whether the plan removes or replaces its host
 */
public record PlannedNode(Address address, Optional<NodeView> before, Optional<NodeView> after, boolean hostDestroyed) {

    /** Returns the nodes of the topology, of the state and of the survey, whether or not the plan covers them. */
    public static List<PlannedNode> all(PlanContext context) {
        return context.once(All.class, () -> new All(List.copyOf(find(context))))
                .nodes();
    }

    private record All(List<PlannedNode> nodes) {}

    private static List<PlannedNode> find(PlanContext context) {
        Map<String, NodeView> surveyed = new TreeMap<>();
        context.survey(SwarmSnapshot.class)
                .ifPresent(survey -> survey.nodes().forEach(node -> surveyed.put(node.id(), node)));
        List<PlannedNode> nodes = new ArrayList<>();
        for (Address address : context.addresses(Kinds.NODE)) {
            Entries outputs = context.observed(address).outputsOrNone();
            Optional<NodeView> before = NodeOutputs.of(outputs)
                    .nodeId()
                    .map(surveyed::remove)
                    .or(() -> context.valuesBefore(address)
                            .map(values -> fromAttributes(context, address, values, outputs)));
            nodes.add(of(context, address, before));
        }
        // The surveyed nodes that remain are not managed by skep, so the plan leaves them as they
        // are.
        surveyed.forEach((id, node) -> nodes.add(new PlannedNode(
                Address.of(Kinds.NODE, id), Optional.of(node), Optional.of(node), /* hostDestroyed= */ false)));
        return nodes;
    }

    private static PlannedNode of(PlanContext context, Address address, Optional<NodeView> before) {
        Optional<ObjectNode> copy = before.map(node -> node.json().deepCopy());
        Change change = context.change(address);
        boolean hostDestroyed = context.change(address.host()).destroys();
        Optional<ObjectNode> planned = switch (change) {
            case Change.Delete _ -> Optional.empty();
            case Change.Forget _ -> copy.filter(_ -> !hostDestroyed);
            case Change.NoOp _ ->
                copy.map(node -> context.isCommand()
                        ? withEffects(context, address, node)
                        : withEngineLabels(context, address, node));
            case Change.Update update -> copy.map(node -> withSettings(context, node, update.differences(), address));
            case Change.Create _ ->
                Optional.of(withSettings(context, copy.orElseGet(() -> joining(context, address)), List.of(), address));
            case Change.Replace _ -> {
                ObjectNode node = joining(context, address);
                copy.filter(_ -> !hostDestroyed)
                        .ifPresent(former -> node.setAll(former.retain("Description", "Status")));
                yield Optional.of(withSettings(context, node, List.of(), address));
            }
        };
        planned.ifPresent(node -> putGates(node, address, LocalVolumeSpec.desired(context).values().stream()));
        Optional<NodeView> after = planned.map(NodeView::new);
        return new PlannedNode(address, before, after, hostDestroyed);
    }

    /** A command sets a node's availability without a change to its spec. */
    private static ObjectNode withEffects(PlanContext context, Address address, ObjectNode node) {
        PlanEffects effects = context.effects();
        if (effects.has(address, Effect.ActivatesNode.class)) {
            node.withObject("/Spec").put("Availability", "active");
        } else if (effects.on(address, Effect.DrainsNode.class)
                .contains(new Effect.DrainsNode(address, DrainPurpose.AVAILABILITY))) {
            node.withObject("/Spec").put("Availability", "drain");
        }
        return node;
    }

    /**
     * Returns what is known of a node before it joins: its engine's labels and its hostname, which
     * is null if unknown.
     */
    private static ObjectNode joining(PlanContext context, Address address) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        String name = context.spec(address.host())
                .flatMap(host -> HostOutputs.of(host).name())
                .orElse(address.label());
        // skep sets the hostname only of machines that its own drivers create. Any other server
        // keeps its own hostname, which is known only if the survey has read it and the plan does
        // not replace the server.
        boolean isNamed = context.spec(address.host())
                .filter(host -> HostOutputs.of(host).isMadeElsewhere())
                .isEmpty();
        Optional<String> ownName = context.survey(ServerSurvey.class)
                .filter(_ -> !context.change(address.host()).destroys())
                .map(survey -> survey.hostnames().get(address.host()));
        node.putObject("Description").put("Hostname", isNamed ? name : ownName.orElse(null));
        context.valuesBefore(address.engine())
                .ifPresent(
                        engine -> NodeAttributes.putLabels(node.withObject("/Description/Engine"), engine, List.of()));
        return node;
    }

    /**
     * Builds a node's document from its attributes and outputs, for a node that the survey does not
     * have.
     */
    private static NodeView fromAttributes(PlanContext context, Address address, Entries values, Entries outputs) {
        ObjectNode node = joining(context, address);
        NodeOutputs.of(outputs).nodeId().ifPresent(id -> node.put("ID", id));
        NodeOutputs.of(outputs)
                .address()
                .ifPresent(ip -> node.putObject("Status").put("Addr", ip));
        NodeOutputs.of(outputs)
                .hostname()
                .ifPresent(name -> node.withObject("/Description").put("Hostname", name));
        NodeAttributes.putSpec(node, values, List.of());
        putGates(
                node,
                address,
                context.addresses(Kinds.VOLUME).stream()
                        .flatMap(volume -> LocalVolumeSpec.before(context, volume).stream()));
        return new NodeView(node);
    }

    /**
     * Gives the node the gate label of each declared volume on its host, and removes those of the
     * other volumes. Does nothing if the node's labels are unknown, which a JSON null stands for.
     */
    private static void putGates(ObjectNode node, Address address, Stream<LocalVolumeSpec> volumes) {
        volumes.forEach(volume -> {
            if (!new NodeView(node).labels().isNull()) {
                ObjectNode labels = node.withObject("/Spec/Labels");
                labels.remove(LocalVolumeSpec.gate(volume.name()));
                if (volume.hostAddress().equals(address.host())) {
                    labels.put(LocalVolumeSpec.gate(volume.name()), "true");
                }
            }
        });
    }

    private static ObjectNode withSettings(
            PlanContext context, ObjectNode node, List<Difference> differences, Address address) {
        Entries desired = context.spec(address).orElse(Entries.NONE);
        if (NodeSpec.of(desired).exclusive().is(true)) {
            node.withObject("/Spec").remove("Labels");
        }
        NodeAttributes.putSpec(node, desired, differences);
        return withEngineLabels(context, address, node);
    }

    private static ObjectNode withEngineLabels(PlanContext context, Address address, ObjectNode node) {
        ObjectNode engine = node.withObject("/Description/Engine");
        switch (context.change(address.engine())) {
            // After an interrupted update, the engine may still report labels that are already gone
            // from its configuration file, and so are in no difference. Start from no labels in
            // that case.
            case Change.Update update ->
                NodeAttributes.putLabels(
                        context.isPending(update.address()) ? engine.removeAll() : engine,
                        update.after(),
                        update.differences());
            case Change.Replace replace -> NodeAttributes.putLabels(engine.removeAll(), replace.after(), List.of());
            case Change.Create create -> NodeAttributes.putLabels(engine.removeAll(), create.after(), List.of());
            case Change.NoOp _, Change.Delete _, Change.Forget _ -> {}
        }
        return node;
    }

    /** Returns the node's ID before the plan, or an empty string if it is not known. */
    String id() {
        return before.map(NodeView::id).orElse("");
    }

    /** Returns the node before and after the plan, as far as it exists. */
    Stream<NodeView> states() {
        return Stream.concat(before.stream(), after.stream());
    }

    /** Returns whether the plan may change the node so that it breaks one of the constraints. */
    boolean mayStopSatisfying(Placement placement) {
        return before.isPresent()
                && after.isPresent()
                && placement.constraints().stream()
                        .anyMatch(constraint -> constraint.mayBreak(before.get(), after.get()));
    }

    /**
     * Returns whether the node may be given a task at some moment of the apply. Its role, labels and engine labels
     * change one after the other, so each constraint may be satisfied by either state.
     */
    public boolean mayReceive(Placement placement) {
        Placement unconstrained = placement.retaining(_ -> false);
        return states().anyMatch(node -> node.mayBe("active"))
                && states().anyMatch(node -> unconstrained.capacityOf(node) > 0)
                && placement.constraints().stream().allMatch(constraint -> states().anyMatch(constraint::mayMatch));
    }
}
