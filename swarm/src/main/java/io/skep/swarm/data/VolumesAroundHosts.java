package io.skep.swarm.data;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.core.model.StepGraph.Node;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schedule.BackupSpec;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.build.NodeImagesType;
import io.skep.swarm.data.topology.VolumePrograms;
import io.skep.swarm.node.membership.FenceNode;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.volume.LocalVolumeSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Orders the move of a declared volume: before its old host is drained, and after its new host has joined. Node outages
 * respect this order, and still take the nodes one at a time.
 */
public final class VolumesAroundHosts implements OrderRule {

    @Override
    public Stage stage() {
        return Stage.NEEDS;
    }

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        List<Diagnostic> errors = orderMoves(graph, context);
        context.addresses(Kinds.VOLUME).forEach(volume -> orderRemoval(graph, context, volume));
        LocalVolumeSpec.desired(context).forEach((volume, spec) -> orderLateMounts(graph, context, volume, spec));
        return errors;
    }

    /**
     * Makes a service wait for a volume that it may mount but does not depend on. If the source of a mount comes from
     * another resource, the plan has no dependency between the service and the volume.
     */
    private static void orderLateMounts(StepGraph graph, PlanContext context, Address volume, LocalVolumeSpec spec) {
        List<Node> steps = graph.steps(volume);
        for (Address address : steps.isEmpty() ? List.<Address>of() : context.desiredAddresses(Kinds.SERVICE)) {
            ServiceSpec service = ServiceSpec.of(context.spec(address).orElse(Entries.NONE));
            if (!context.dependencies(address).contains(volume)
                    && (LocalVolumeSpec.mountedBy(service).contains(spec.name())
                            || !LocalVolumeSpec.unknownSources(service).isEmpty())) {
                graph.preferAll(graph.steps(address), steps.getLast());
            }
        }
    }

    /**
     * Orders services around the removal or replacement of a volume. A service that keeps the mount waits for the new
     * volume. A service that drops the mount is updated before the removal.
     *
     * <p>That update may itself wait for the replacement of the volume's host. The removal then comes first, and the
     * service is down until its update.
     */
    private static void orderRemoval(StepGraph graph, PlanContext context, Address volume) {
        List<Node> steps = graph.steps(volume);
        Optional<String> removed = steps.stream()
                .filter(node -> !(node.step() instanceof FenceNode))
                .findFirst()
                .flatMap(first -> switch (first.step()) {
                    case RemoveLocalVolume removal -> Optional.of(removal.name());
                    case RetireVolume removal -> Optional.of(removal.name());
                    default -> Optional.empty();
                });
        if (removed.isEmpty()) {
            return;
        }
        for (Address service : context.desiredAddresses(Kinds.SERVICE)) {
            List<Node> own = graph.steps(service);
            if (LocalVolumeSpec.mountedBy(ServiceSpec.of(context.spec(service).orElse(Entries.NONE)))
                    .contains(removed.get())) {
                graph.preferAll(own, steps.getLast());
            } else if (!own.isEmpty()
                    && LocalVolumeSpec.mountedBy(VolumeRoutes.running(context, service))
                            .contains(removed.get())) {
                graph.prefer(steps.getFirst(), own.getLast());
            }
        }
    }

    private static List<Diagnostic> orderMoves(StepGraph graph, PlanContext context) {
        List<Address> changed = LocalVolumeSpec.desired(context).keySet().stream()
                .filter(volume -> !graph.steps(volume).isEmpty())
                .toList();
        if (changed.isEmpty()) {
            return List.of();
        }
        VolumeRoutes routes = new VolumeRoutes(context);
        List<Diagnostic> errors = new ArrayList<>();
        for (Address volume : changed) {
            VolumeRoutes.Group group = routes.groupOf(volume);
            List<Node> steps = legSteps(graph, volume, group);
            List<Node> leading = legSteps(graph, group.volumes().firstKey(), group);
            boolean ordered = true;
            for (int index = 0; index < steps.size(); index++) {
                Node step = steps.get(index);
                ordered &= orderLeg(graph, context, routes, group.legs().get(index), step);
                if (!leading.equals(steps)) {
                    // The step of the group's first volume moves all volumes of the group. It must run after this
                    // volume's previous step, and before this volume's step for the same leg.
                    int position = graph.steps(volume).indexOf(step);
                    ordered &= position == 0
                            || graph.prefer(
                                    leading.get(index), graph.steps(volume).get(position - 1));
                    ordered &= graph.prefer(step, leading.get(index));
                }
            }
            if (!ordered && !isStuckOnSilentHost(context, volume)) {
                errors.add(Diagnostic.error(
                                "Volume cannot be moved in this plan",
                                context.describe(volume)
                                        + " waits for something that comes after its host is gone, or before its new host exists.")
                        .withHint("Apply the changes in two steps, or remove the dependency."));
            }
            keepBackupUntilMoved(graph, context, volume);
            steps.forEach(step -> orderLoad(graph, step));
        }
        return errors;
    }

    /** Makes a restore that loads a dump wait for what its container needs: a built image, and values that are not known yet. */
    private static void orderLoad(StepGraph graph, Node step) {
        if (step.step() instanceof RestoreVolume restore
                && restore.backup().get(RestoreVolume.LOAD_CONTAINER) instanceof Entries container) {
            List<Address> needed = new ArrayList<>(List.of(restore.host().as(NodeImagesType.KIND)));
            OpaqueValues.origins(List.of(container)).forEach(origin -> needed.add(Address.parse(origin.resource())));
            for (Address resource : needed) {
                graph.steps(resource).forEach(earlier -> graph.prefer(step, earlier));
            }
        }
    }

    /** {@link VolumeChecks} refuses such a move and names its real cause. */
    private static boolean isStuckOnSilentHost(PlanContext context, Address volume) {
        return context.change(volume) instanceof Change.Update
                && !VolumeRoutes.isLost(context, volume)
                && LocalVolumeSpec.before(context, volume)
                        .filter(before -> before.status() == LocalVolumeSpec.Status.UNREACHABLE)
                        .filter(before -> VolumeRoutes.leaves(context, before.hostAddress()))
                        .isPresent();
    }

    /**
     * Returns a volume's steps for the legs of its route. They come last, after any step that takes
     * the volume over.
     */
    private static List<Node> legSteps(StepGraph graph, Address volume, VolumeRoutes.Group group) {
        List<Node> steps = graph.steps(volume).stream()
                .filter(node -> node.step() instanceof PlaceVolume || node.step() instanceof RestoreVolume)
                .toList();
        return steps.subList(Math.max(0, steps.size() - group.legs().size()), steps.size());
    }

    /**
     * Orders the step of one leg relative to the steps of its source and target hosts. It comes
     * after the steps of a host whose turn is over, and before those of a host whose turn is still
     * to come.
     *
     * @return false if the order would form a cycle
     */
    private static boolean orderLeg(
            StepGraph graph, PlanContext context, VolumeRoutes routes, VolumeRoutes.Leg leg, Node step) {
        boolean ordered = true;
        for (Address host : Stream.concat(leg.from().stream(), Stream.of(leg.to()))
                .distinct()
                .toList()) {
            for (Address resource : resourcesOf(context, host)) {
                List<Node> own = graph.steps(resource);
                if (own.isEmpty()) {
                    continue;
                }
                if (routes.hasLeftBy(host, leg)) {
                    // The move waits for the host's steps. If it cannot, that is an error unless the resource is only
                    // updated, because an updated resource is usable before its steps too.
                    ordered &= graph.prefer(step, own.getLast()) || context.change(resource) instanceof Change.Update;
                } else if (context.change(resource) instanceof Change.Create
                        && (resource.is(Kinds.PACKAGE) || resource.is(Kinds.RESTIC))) {
                    // The host leaves later, but the move needs the programs that the plan installs on it.
                    graph.prefer(step, own.getLast());
                } else {
                    ordered &= graph.prefer(own.getFirst(), step);
                }
            }
        }
        return ordered;
    }

    private static List<Address> resourcesOf(PlanContext context, Address host) {
        return Stream.concat(
                        Stream.of(host.node(), host.engine(), host),
                        Stream.of(Kinds.PACKAGE, Kinds.RESTIC)
                                .flatMap(kind -> context.addresses(kind).stream())
                                .filter(setting -> VolumePrograms.isProgramOn(context, setting, host)))
                .toList();
    }

    /**
     * Delays the replacement of the backup until the volume has moved, so that the old host still
     * backs it up if the move fails. This is impossible if the old host leaves.
     */
    private static void keepBackupUntilMoved(StepGraph graph, PlanContext context, Address volume) {
        Address backup = volume.as(Kinds.BACKUP);
        if (context.change(backup) instanceof Change.Replace replace
                && !VolumeRoutes.leaves(
                        context,
                        Address.parseReference(
                                Kinds.HOST, BackupSpec.of(replace.before()).host()))) {
            graph.prefer(graph.steps(backup).getFirst(), graph.steps(volume).getLast());
        }
    }
}
