package io.skep.swarm.volume;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.Command;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.impact.PlannedNode;
import io.skep.swarm.impact.PlannedSwarm;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.service.placement.SwarmSnapshot;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.warning.VolumeWarnings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Refuses a plan after which a service could not run with its declared volume, or would find it empty. */
final class VolumeServices {

    private VolumeServices() {}

    static List<Diagnostic> check(
            PlanContext context, VolumeRoutes routes, SortedMap<Address, LocalVolumeSpec> desired) {
        List<Diagnostic> found = new ArrayList<>();
        Map<String, SortedMap<Address, LocalVolumeSpec>> byName = new HashMap<>();
        desired.forEach((volume, spec) -> Stream.concat(
                        Stream.of(spec), LocalVolumeSpec.before(context, volume).stream())
                .forEach(named -> byName.computeIfAbsent(named.name(), _ -> new TreeMap<>())
                        .put(volume, spec)));
        for (Address address : context.desiredAddresses(Kinds.SERVICE)) {
            ServiceSpec service = ServiceSpec.of(context.spec(address).orElse(Entries.NONE));
            NavigableMap<Address, LocalVolumeSpec> used = new TreeMap<>();
            Stream.of(service, running(context, address))
                    .flatMap(version -> LocalVolumeSpec.mountedBy(version).stream())
                    .flatMap(name -> Stream.ofNullable(byName.get(name)))
                    .forEach(used::putAll);
            if (!desired.isEmpty()) {
                checkService(context, address, used, found);
            }
            checkTogether(context, address, service, used).ifPresent(found::add);
            used.forEach((volume, spec) -> {
                checkStrayTasks(context, address, volume, spec).ifPresent(found::add);
                if (!LocalVolumeSpec.mountedBy(service).contains(spec.name())
                        || context.change(volume) instanceof Change.NoOp) {
                    return;
                } else if (routes.groupOf(volume).changesHost()) {
                    checkConstraints(context, address, service, volume, spec).ifPresent(found::add);
                } else if (context.observed(volume) instanceof Observed.Absent
                        && !context.isStored(volume)
                        && !spec.implied()) {
                    checkTasks(context, address, volume, spec).ifPresent(found::add);
                }
            });
        }
        return found;
    }

    /**
     * Reports a service that cannot get a volume's constraint, because {@code ignore_changes} hides
     * its constraints.
     */
    private static void checkService(
            PlanContext context, Address address, SortedMap<Address, LocalVolumeSpec> desired, List<Diagnostic> found) {
        ServiceSpec service = ServiceSpec.of(context.spec(address).orElse(Entries.NONE));
        List<String> mounted = LocalVolumeSpec.mountedBy(service);
        if (context.change(address) instanceof Change.Update
                && context.lifecycle(address).ignores("constraints")
                && !LocalVolumeSpec.unknownSources(service).isEmpty()) {
            found.add(Diagnostic.error(
                            "Service may not follow its volume",
                            context.describe(address)
                                    + " ignores changes to its constraints, and a mount's source is unknown"
                                    + " until apply. If that names a declared volume, the tasks may start without its data.")
                    .withHint("Do not name constraints in ignore_changes."));
        }
        desired.forEach((volume, spec) -> {
            // A service that a partial plan leaves out gets its constraint later.
            boolean planned = !(context.change(address) instanceof Change.NoOp)
                    || context.lifecycle(address).ignores("constraints");
            if (planned
                    && !context.isHeld(address)
                    && mounted.contains(spec.name())
                    && !(service.rawConstraints() instanceof Value.Later)
                    && !service.constraints().contains(LocalVolumeSpec.constraint(spec.name()))) {
                found.add(VolumeChecks.error(
                        "Service cannot be kept with its volume",
                        context.describe(address) + " mounts " + volume
                                + ", but skep cannot add the constraint that keeps it on the volume's host.",
                        "Do not name constraints in ignore_changes."));
            }
        });
    }

    /**
     * Refuses a plan with {@code -target} or {@code -exclude} that moves only some of a service's
     * volumes.
     */
    private static Optional<Diagnostic> checkTogether(
            PlanContext context, Address address, ServiceSpec service, SortedMap<Address, LocalVolumeSpec> desired) {
        List<Address> mounted = desired.entrySet().stream()
                .filter(volume -> LocalVolumeSpec.mountedBy(service)
                        .contains(volume.getValue().name()))
                .map(Map.Entry::getKey)
                .toList();
        return mounted.stream()
                .filter(volume -> !(context.change(volume) instanceof Change.NoOp))
                .map(volume -> Objects.requireNonNull(desired.get(volume)).hostAddress())
                .flatMap(host -> mounted.stream()
                        .filter(left -> context.change(left) instanceof Change.NoOp
                                && LocalVolumeSpec.before(context, left)
                                        .filter(before -> !before.hostAddress().equals(host))
                                        .isPresent())
                        .map(left -> Diagnostic.error(
                                        "Service would wait for its other volumes",
                                        "This plan puts a volume of " + context.describe(address) + " on "
                                                + host.label() + ", but leaves out " + left
                                                + ", which the service mounts too. It would be down until all its volumes have moved.")
                                .withHint("Add -target=" + Command.quote(left.toString())
                                        + ", or plan without -target and -exclude.")))
                .findFirst();
    }

    /** Refuses to move a volume to a node that one of the service's own constraints rules out. */
    private static Optional<Diagnostic> checkConstraints(
            PlanContext context, Address address, ServiceSpec service, Address volume, LocalVolumeSpec spec) {
        PlannedSwarm swarm = new PlannedSwarm(context);
        return swarm.nodes().stream()
                .filter(node -> node.address().equals(spec.hostAddress().node()))
                .flatMap(node -> node.after().stream())
                .flatMap(node -> swarm.placementOf(service).constraints().stream()
                        .filter(constraint ->
                                !constraint.mayMatch(node) && !constraint.key().contains(LocalVolumeSpec.gate(""))))
                .findFirst()
                .map(constraint -> VolumeChecks.error(
                        "Service cannot follow its volume",
                        "This plan moves " + volume + " to "
                                + spec.hostAddress().label() + ", which "
                                + (OpaqueValues.containsSecret(service.rawConstraints())
                                        ? "a constraint"
                                        : "the constraint " + constraint)
                                + " of " + context.describe(address) + " rules out.",
                        "Remove that constraint. skep keeps the service on the volume's host."));
    }

    /**
     * Refuses to declare a new volume while the service has a task with that volume on another
     * host. This uses the swarm's list of tasks, so it also covers hosts that could not be queried.
     * If a host did report such data, {@link VolumeChecks} handles the case instead.
     */
    private static Optional<Diagnostic> checkTasks(
            PlanContext context, Address address, Address volume, LocalVolumeSpec spec) {
        return otherHostWithTask(context, address, spec)
                .filter(_ -> VolumeSurvey.of(context).of(spec.name()).values().stream()
                        .noneMatch(answer -> answer.has("user") || answer.has("unmarked")))
                .map(host -> VolumeChecks.error(
                        "Volume has data on another host",
                        context.describe(volume) + " is declared on "
                                + spec.hostAddress().label() + ", but " + address + " uses a volume named "
                                + spec.name() + " on " + host.label() + ".",
                        "To keep that data, set host = " + host + " and apply, and then change the host."));
    }

    /**
     * Warns if a service runs without the volume's constraint, on another host than the volume's.
     * It has been writing to a volume of the same name there, and leaves that data behind once it
     * gets the constraint.
     */
    private static Optional<Diagnostic> checkStrayTasks(
            PlanContext context, Address address, Address volume, LocalVolumeSpec spec) {
        if (context.change(volume) instanceof Change.Replace
                || running(context, address).constraints().contains(LocalVolumeSpec.constraint(spec.name()))) {
            return Optional.empty();
        }
        return LocalVolumeSpec.before(context, volume)
                .filter(before -> before.status() != LocalVolumeSpec.Status.UNDECLARED)
                .flatMap(before -> otherHostWithTask(context, address, before)
                        .map(host -> VolumeWarnings.DATA_OUTSIDE_VOLUME
                                .about(
                                        List.of(address, volume),
                                        context.describe(address) + " runs on " + host.label()
                                                + " and writes to a volume named " + before.name() + " there, but "
                                                + volume
                                                + " is on "
                                                + before.hostAddress().label()
                                                + ". Once it has the volume's constraint, the service starts without that data,"
                                                + " on a copy that may be empty.")
                                .withHint("To keep the data on " + host.label() + " and give up the copy on "
                                        + before.hostAddress().label() + ", set host = " + host
                                        + " in the volume's block, and apply with -replace="
                                        + Command.quote(volume.toString()) + ".")))
                .map(warning -> context.change(address) instanceof Change.NoOp ? warning.withoutRefusal() : warning);
    }

    /** Returns a host other than the volume's on which the service has a task that mounts a volume of that name. */
    private static Optional<Address> otherHostWithTask(PlanContext context, Address address, LocalVolumeSpec spec) {
        if (!LocalVolumeSpec.mountedBy(running(context, address)).contains(spec.name())) {
            return Optional.empty();
        }
        List<String> nodeIds = context.survey(SwarmSnapshot.class).stream()
                .flatMap(swarm -> swarm.service(ObjectNames.dockerName(address)).stream()
                        .flatMap(service -> swarm.nodesOfTasks(service).orElse(List.of()).stream()))
                .toList();
        return PlannedNode.all(context).stream()
                .filter(node -> node.before()
                        .filter(state -> nodeIds.contains(state.id()))
                        .isPresent())
                .map(node -> node.address().host())
                .filter(host -> !host.equals(spec.hostAddress()))
                .findFirst();
    }

    /**
     * Returns a service's spec as the refresh observed it, which is empty if the service was not
     * found.
     */
    static ServiceSpec running(PlanContext context, Address service) {
        return ServiceSpec.of(context.observed(service).valuesOrNone());
    }
}
